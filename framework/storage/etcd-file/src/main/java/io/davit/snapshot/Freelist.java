package io.davit.snapshot;

import java.util.BitSet;

/** The pages that the database names as free. With those that its buckets use, they are all. */
final class Freelist {

    /** Then the first entry is the count: a page's header has room for no more. */
    private static final int MANY = 0xffff;

    private Freelist() {}

    /** @param pages after all its buckets were gone through */
    static void check(Pages pages) {
        if (pages.meta().freelist() == Meta.NO_FREELIST) {
            return;
        }
        SnapshotFile file = pages.file();
        long start = pages.claim(pages.meta().freelist(), 0);
        if (file.u16(start + 8) != Page.FREELIST) {
            throw file.damaged(start, "here should be the list of free pages");
        }
        int small = file.u16(start + 10);
        long first = start + Page.HEADER + (small == MANY ? Long.BYTES : 0);
        long count = small == MANY ? file.s64(start + Page.HEADER) : small;
        BitSet met = pages.met();
        if (count < 0 || count > pages.meta().pages()) {
            throw file.damaged(start, "there are fewer pages than it names as free");
        }
        for (int i = 0; i < count; i++) {
            long page = file.s64(first + (long) i * Long.BYTES);
            if (page < 2 || page >= pages.meta().pages() || met.get((int) page)) {
                throw file.damaged(start, "page " + page + " is named as free and is not");
            }
            met.set((int) page);
        }
        int lost = met.nextClearBit(2);
        if (lost < pages.meta().pages()) {
            throw file.damaged((long) lost * pages.meta().pageSize(), "page " + lost + " is neither in use nor free");
        }
    }
}

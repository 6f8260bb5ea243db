package io.davit.etcdfile;

import java.util.BitSet;

/** Checks bbolt's freelist: every page must be either free or used by a bucket. */
final class Freelist {

    /** If the count in the page header has this maximum value, the first entry holds the actual count. */
    private static final int COUNT_OVERFLOW_MARKER = 0xffff;

    private Freelist() {}

    /**
     * @param pages a traversal that has visited all buckets
     */
    static void check(PageTraversal pages) {
        if (pages.meta().freelistPage() == BoltMeta.NO_FREELIST) {
            return;
        }
        SnapshotFile file = pages.file();
        long start = pages.markVisited(pages.meta().freelistPage(), 0);
        if (file.readU16(start + 8) != BoltPage.FREELIST_PAGE_FLAG) {
            throw file.corruptionError(start, "expected the freelist page");
        }
        int headerCount = file.readU16(start + 10);
        long first = start + BoltPage.HEADER_SIZE + (headerCount == COUNT_OVERFLOW_MARKER ? Long.BYTES : 0);
        long count = headerCount == COUNT_OVERFLOW_MARKER ? file.readS64(start + BoltPage.HEADER_SIZE) : headerCount;
        BitSet visited = pages.visitedPages();
        if (count < 0 || count > pages.meta().pageCount()) {
            throw file.corruptionError(start, "the freelist has more entries than there are pages");
        }
        for (int i = 0; i < count; i++) {
            long page = file.readS64(first + (long) i * Long.BYTES);
            if (page < 2 || page >= pages.meta().pageCount() || visited.get((int) page)) {
                throw file.corruptionError(start, "page " + page + " is in the freelist but is not free");
            }
            visited.set((int) page);
        }
        int lost = visited.nextClearBit(2);
        if (lost < pages.meta().pageCount()) {
            throw file.corruptionError(
                    (long) lost * pages.meta().pageSize(), "page " + lost + " is neither in use nor free");
        }
    }
}

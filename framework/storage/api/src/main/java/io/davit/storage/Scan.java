package io.davit.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * What a caller has kept of all keys under a prefix.
 *
 * @param items in key order
 * @param revision the revision that they show
 */
public record Scan<T>(List<T> items, long revision) {

    /** By one list, whose entries are let go one by one. */
    static <T> Scan<T> of(Store store, String prefix, Function<Entry, T> keep) {
        Unread unread = Unread.of(store.list(prefix, null, 0, 0));
        List<T> items = new ArrayList<>(unread.entries().size());
        while (!unread.entries().isEmpty()) {
            items.add(keep.apply(unread.entries().remove()));
        }
        return new Scan<>(items, unread.revision());
    }

    private record Unread(Queue<Entry> entries, long revision) {

        static Unread of(Page page) {
            return new Unread(new ArrayDeque<>(page.entries()), page.revision());
        }
    }
}

package io.davit.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * The result of {@link Store#scan}: the items that the caller derived from all entries under a prefix.
 *
 * @param items the items, in key order
 * @param revision the revision at which the entries were read
 */
public record Scan<T>(List<T> items, long revision) {

    /** Scans with a single list call, releasing each entry once it has been mapped. */
    static <T> Scan<T> of(Store store, String prefix, Function<Entry, T> mapper) {
        PendingPage pendingPage = PendingPage.of(store.list(prefix, null, 0, 0));
        List<T> items = new ArrayList<>(pendingPage.entries().size());
        while (!pendingPage.entries().isEmpty()) {
            items.add(mapper.apply(pendingPage.entries().remove()));
        }
        return new Scan<>(items, pendingPage.revision());
    }

    private record PendingPage(Queue<Entry> entries, long revision) {

        static PendingPage of(Page page) {
            return new PendingPage(new ArrayDeque<>(page.entries()), page.revision());
        }
    }
}

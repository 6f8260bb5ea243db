package io.davit.storage;

import java.util.List;

/**
 * One page of a list.
 *
 * @param entries the entries, in key order
 * @param revision the revision at which the list was read
 * @param more whether more keys follow
 * @param remaining the number of keys that follow; 0 if {@code more} is false
 */
public record Page(List<Entry> entries, long revision, boolean more, long remaining) {

    /** The size of the values at which an engine may end a page before its limit. */
    public static final int MAX_BYTES = 4 << 20;

    /** The limit for the first of many pages, when the size of the values is still unknown. */
    public static final int FIRST_LIMIT = 100;

    private static final int MAX_LIMIT = 10_000;

    /** Returns the limit at which the next page has {@link #MAX_BYTES}, if its values are as large as this page's. */
    public int nextLimit() {
        long bytes = entries.stream()
                .mapToLong(entry -> entry.unreadable() == null ? entry.value().length : 0)
                .sum();
        return Math.clamp((long) MAX_BYTES * entries.size() / Math.max(1, bytes), 1, MAX_LIMIT);
    }
}

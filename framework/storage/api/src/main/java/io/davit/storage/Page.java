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
public record Page(List<Entry> entries, long revision, boolean more, long remaining) {}

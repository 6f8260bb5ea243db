package io.davit.repository.gc;

/**
 * What a collection of garbage did.
 *
 * @param condemned files that no run needs; a later collection deletes them if that is still so
 * @param deleted files that an earlier collection condemned
 * @param freedBytes their size
 */
public record Collected(int condemned, int deleted, long freedBytes) {}

package io.davit.etcd.member;

/**
 * A member's {@code HashKV} response.
 *
 * @param revision the revision up to which the keys were hashed
 * @param compactedRevision the last compacted revision, on which the hash depends
 */
public record KeyValueHash(long revision, long compactedRevision, int hash) {}

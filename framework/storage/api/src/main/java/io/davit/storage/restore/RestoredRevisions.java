package io.davit.storage.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Chooses the revision at which a restored store continues. Clients notice a restore only if the revision rises above
 * all that they have seen, including those of an earlier restore of which nothing is left.
 *
 * <p>No store commits a write every microsecond, so the time in microseconds is above all of them.
 */
public final class RestoredRevisions {

    /** What etcd's documentation recommends without a clock. It is more than a cluster writes in days. */
    private static final long MARGIN = 1_000_000_000;

    private RestoredRevisions() {}

    /**
     * @param highest the highest revision that is known to have been used; a clock that is behind it is not trusted
     * @param minimumBump the distance from that revision that the user asks for
     */
    public static long continueAfter(long highest, long minimumBump, Instant now) {
        long clock = ChronoUnit.MICROS.between(Instant.EPOCH, now);
        return Math.max(clock > highest ? clock : Math.addExact(highest, MARGIN), Math.addExact(highest, minimumBump));
    }

    /**
     * Like {@link #continueAfter}, but always a billion above the highest revision, which is all that shows a restore of
     * etcd to the clients of kube-apiserver. Shortly after another restore, that is ahead of the clock. The result then
     * rises at half the clock's rate, so that a repeated restore still continues higher.
     */
    public static long continueEtcdAfter(long highest, long minimumBump, Instant now) {
        long lead = Math.max(0, ChronoUnit.MICROS.between(Instant.EPOCH, now) - highest);
        return continueAfter(highest, Math.max(minimumBump, MARGIN + lead / 2), now);
    }
}

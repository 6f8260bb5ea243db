package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.change.KeyChange;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last revision that the recorder had received by a given time. That proves that a change was made before
 * the time, but not that the next one was made after it.
 */
final class ReceiptTimes implements ChangeSet.Visitor {

    private final Instant cutoff;
    private long revision;
    private Instant reachedBy;
    private boolean lastSampled;
    private @Nullable KeyChange next;

    /**
     * @param reachedBy the time of the snapshot
     * @param sampled whether the snapshot has a sample
     */
    ReceiptTimes(long snapshotRevision, Instant reachedBy, boolean sampled, Instant cutoff) {
        this.revision = snapshotRevision;
        this.reachedBy = reachedBy;
        this.lastSampled = sampled;
        this.cutoff = cutoff;
    }

    @Override
    public void visit(KeyChange change) {
        Instant receivedAt = change.receivedAt();
        if (next != null || receivedAt == null || change.revision() <= revision) {
            return;
        }
        if (receivedAt.isAfter(cutoff)) {
            next = change;
        } else {
            revision = change.revision();
            reachedBy = receivedAt.isAfter(reachedBy) ? receivedAt : reachedBy;
            lastSampled = change.sampled();
        }
    }

    long revision() {
        return revision;
    }

    /** Returns when the revision was received, or the time of the snapshot if that is later. */
    Instant reachedBy() {
        return reachedBy;
    }

    /** Returns whether a change was received after the cutoff. */
    boolean hasLaterChange() {
        return next != null;
    }

    /** Returns whether the next revision arrived on a watch that had started before it was made. */
    boolean isNextChangeLive() {
        return next != null && next.live() && next.revision() == revision + 1;
    }

    /** Returns whether the release that recorded the time of the cutoff stored samples. */
    boolean isSampled() {
        return next == null ? lastSampled : next.sampled();
    }
}

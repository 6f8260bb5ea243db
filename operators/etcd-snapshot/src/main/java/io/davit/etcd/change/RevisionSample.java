package io.davit.etcd.change;

import java.time.Instant;

/**
 * What linearizable reads have proved about when an etcd cluster was at a revision. After a single read, {@code
 * heldUntil} is the earlier of the two times.
 *
 * @param reachedBy when the first response arrived: every change up to the revision was made before this time
 * @param heldUntil when the last request was sent: every later change was made after this time
 * @see <a href="https://etcd.io/docs/v3.6/learning/api_guarantees/#linearizability">Linearizability</a>
 */
public record RevisionSample(long revision, Instant reachedBy, Instant heldUntil) {

    /** Combines this sample with another of the same revision. */
    RevisionSample and(RevisionSample other) {
        return new RevisionSample(
                revision,
                reachedBy.isBefore(other.reachedBy) ? reachedBy : other.reachedBy,
                heldUntil.isAfter(other.heldUntil) ? heldUntil : other.heldUntil);
    }
}

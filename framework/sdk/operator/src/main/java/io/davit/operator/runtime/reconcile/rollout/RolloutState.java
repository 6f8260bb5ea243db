package io.davit.operator.runtime.reconcile.rollout;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The durable record of what a resource was last ready with, and of its place in a rollout.
 *
 * @param generation the one that the resource was last ready with; any other is an edit
 * @param digests of the objects that the methods returned then, by name; empty for an object whose digest is unknown
 * @param revision a digest of those among them whose update can disrupt; empty if it is unknown
 * @param previousRevision the one before the last rollout, to which a rollback returns; or empty
 * @param since when the resource began to wait, or last made progress with its update
 * @param wasReady whether it was ready before its update
 * @param readySince null unless it is ready again
 */
record RolloutState(
        Phase phase,
        long generation,
        Map<String, String> digests,
        String revision,
        String previousRevision,
        Instant since,
        boolean wasReady,
        @Nullable Instant readySince) {

    /** So many fit into an annotation. The others are compared with the live objects in every reconciliation. */
    private static final int MAX_DIGESTS = 1000;

    enum Phase {
        SETTLED,
        /** An update waits for its turn. */
        PENDING,
        /** The resource has claimed a slot, and must check that no other replica has claimed it too. */
        STARTING,
        UPDATING,
        /** The update has not made the resource ready, which halts the rollout. */
        FAILED,
        /** The resource gets every update at once and has no slot, until it is ready. */
        UNPACED;

        boolean isWaiting() {
            return this == PENDING || this == STARTING;
        }

        boolean isUpdating() {
            return this == UPDATING || this == FAILED;
        }

        boolean hasSlot() {
            return this == STARTING || isUpdating();
        }
    }

    RolloutState {
        digests = digests.size() <= MAX_DIGESTS
                ? digests
                : digests.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .limit(MAX_DIGESTS)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the state of a resource about which nothing is known, but that it was ready with this generation. */
    static RolloutState unrecorded(long generation) {
        return settled(generation, Map.of(), "", "");
    }

    static RolloutState settled(
            long generation, Map<String, String> digests, String revision, String previousRevision) {
        return new RolloutState(
                Phase.SETTLED, generation, digests, revision, previousRevision, Instant.EPOCH, true, null);
    }

    RolloutState withPhase(Phase next) {
        return new RolloutState(next, generation, digests, revision, previousRevision, since, wasReady, readySince);
    }

    RolloutState withDigests(Map<String, String> others) {
        return new RolloutState(phase, generation, others, revision, previousRevision, since, wasReady, readySince);
    }

    RolloutState withTimes(Instant newSince, @Nullable Instant newReadySince) {
        return new RolloutState(
                phase, generation, digests, revision, previousRevision, newSince, wasReady, newReadySince);
    }

    RolloutState withWasReady(boolean ready) {
        return new RolloutState(phase, generation, digests, revision, previousRevision, since, ready, readySince);
    }
}

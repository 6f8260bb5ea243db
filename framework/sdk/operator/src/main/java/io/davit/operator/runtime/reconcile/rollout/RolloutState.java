package io.davit.operator.runtime.reconcile.rollout;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The durable record of what a resource has received, and of its place in the rollouts. Each rollout has a <em>cause</em>:
 * {@link #RELEASE}, or a reference in the {@link Inputs} that several resources share.
 *
 * @param previous what the resource had before its last turn, to which a rollback returns
 * @param provenRelease the release whose turn it has completed, or empty
 * @param turns by cause
 */
record RolloutState(
        Applied applied,
        Version previous,
        String provenRelease,
        Map<String, Turn> turns,
        @Nullable Wait waiting) {

    static final String RELEASE = "release";

    /** So many fit into an annotation. The others never change while the resource waits. */
    static final int MAX_OBJECTS = 1000;

    /** A summary of the state. */
    enum Phase {
        SETTLED,
        PENDING,
        /** The resource has claimed a turn, and must check that no other replica has claimed it too. */
        STARTING,
        UPDATING,
        /** The update has not made the resource ready, which halts the rollout. */
        FAILED;

        boolean isWaiting() {
            return this == PENDING || this == STARTING;
        }
    }

    /**
     * @param objects the digests of what the methods have returned, by name; empty for an object whose digest is unknown
     * @param replicas the desired number of each workload
     * @param revision a digest of the objects whose update can disrupt; empty until all methods have returned, and all members have their result
     */
    record Applied(Inputs inputs, Map<String, String> objects, Map<String, Integer> replicas, String revision) {

        Applied {
            objects = sorted(objects, MAX_OBJECTS);
            replicas = sorted(replicas, MAX_OBJECTS);
        }

        Applied unfinished() {
            return new Applied(inputs, objects, replicas, "");
        }

        Applied withInputs(Inputs others) {
            return new Applied(others, objects, replicas, revision);
        }
    }

    /** Either part is empty if it is unknown. */
    record Version(String release, String revision) {
        static final Version NONE = new Version("", "");
    }

    /**
     * @param since when the update began, or last made progress
     * @param wasReady whether the resource was ready before, so that a failure is the update's
     * @param readySince null unless it is ready again
     */
    record Turn(Instant since, boolean wasReady, @Nullable Instant readySince, boolean failed) {

        Phase phase() {
            return failed ? Phase.FAILED : Phase.UPDATING;
        }
    }

    /** @param claimed see {@link Phase#STARTING} */
    record Wait(Held held, Instant since, boolean ready, boolean claimed) {

        Phase phase() {
            return claimed ? Phase.STARTING : Phase.PENDING;
        }
    }

    /**
     * What is held back.
     *
     * @param inputs those of the last reconciliation
     * @param methods those that have returned with this release, so that a further change is not the release's
     * @param objects the digests that they would have, by name
     * @param edit whether an edit of the spec is among the changes
     */
    record Held(
            Set<String> causes,
            Inputs inputs,
            Set<String> methods,
            Map<String, String> objects,
            boolean edit,
            Need need) {}

    /** What else waits because it changes a held object, in increasing urgency. */
    enum Need {
        NONE,
        /** A change such as a new label or certificate. */
        CHANGE,
        /** A change of a workload that may follow from a failover, or a requested restart of a held member. */
        POSSIBLE_FAILOVER,
        REPAIR_OR_FAILOVER;

        boolean impairs() {
            return compareTo(CHANGE) > 0;
        }

        Need or(Need other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    static RolloutState unrecorded(String release, long generation) {
        return new RolloutState(
                new Applied(new Inputs(release, generation, "", "", Map.of()), Map.of(), Map.of(), ""),
                Version.NONE,
                "",
                Map.of(),
                null);
    }

    Phase phase() {
        return turns.values().stream()
                .map(Turn::phase)
                .max(Comparator.naturalOrder())
                .orElse(waiting == null ? Phase.SETTLED : waiting.phase());
    }

    RolloutState with(Applied other, @Nullable Wait wait) {
        return new RolloutState(other, previous, provenRelease, turns, wait);
    }

    /** Returns a sorted copy with the first entries. */
    static <V> Map<String, V> sorted(Map<String, V> entries, int limit) {
        TreeMap<String, V> sorted = new TreeMap<>(entries);
        while (sorted.size() > limit) {
            sorted.pollLastEntry();
        }
        return sorted;
    }
}

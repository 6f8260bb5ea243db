package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The durable record of what a resource has received, and of its place in the rollouts. Each rollout has a <em>cause</em>:
 * a reference in the {@link Inputs} that several resources share, or else {@link #RELEASE}.
 *
 * @param previous what the resource had before its last turn, to which a rollback returns
 * @param turns by cause
 */
record RolloutState(
        Applied applied,
        Version previous,
        @Nullable Proof proof,
        Map<String, Turn> turns,
        @Nullable Wait waiting) {

    /** Includes whatever else restarts pods without an edit or a changed reference. */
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
     * @param objects what the methods have returned, by name
     * @param replicas the desired number of each workload
     */
    record Applied(Inputs inputs, Map<String, Fingerprint> objects, Map<String, Integer> replicas, Progress progress) {

        Applied {
            objects = sorted(objects, MAX_OBJECTS);
            replicas = sorted(replicas, MAX_OBJECTS);
        }

        Applied with(Inputs others, Progress next) {
            return new Applied(others, objects, replicas, next);
        }

        /** See {@link Inputs#withoutSpec}. */
        Applied withoutSpec() {
            return with(inputs.withoutSpec(), progress);
        }

        @Nullable
        String revision() {
            return progress instanceof Finished finished ? finished.revision() : null;
        }

        boolean isUnfinished(Step method) {
            return progress instanceof Unfinished(Set<String> finished) && !finished.contains(method.name());
        }
    }

    /** How far the recorded inputs have reached the objects. */
    sealed interface Progress {}

    /** @param revision a digest of the objects whose update can disrupt */
    record Finished(String revision) implements Progress {}

    /** The inputs still explain the writes of the other methods. */
    record Unfinished(Set<String> finishedMethods) implements Progress {}

    record Unknown() implements Progress {}

    /** Either part is null if it is unknown. */
    record Version(@Nullable String release, @Nullable String revision) {}

    /** @param unaffected whether the release has left the resource's workloads alone, instead of passing a turn */
    record Proof(String release, Instant time, boolean unaffected) {}

    /**
     * @param since when the update began, last made progress, or was first edited
     * @param wasReady whether the resource was ready before and has not been edited, so that a failure is the update's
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
     * @param objects what they have returned, by name
     */
    record Held(
            Set<String> causes,
            Inputs inputs,
            Set<String> methods,
            Map<String, Fingerprint> objects,
            Edit edit,
            Need need) {

        /** A possible failover counts as an edit, because it also comes from this resource alone. */
        boolean isEdited() {
            return edit != Edit.NONE || need == Need.POSSIBLE_FAILOVER;
        }
    }

    /** Whether an edit of the spec is among the held changes. */
    enum Edit {
        NONE,
        /** It had begun before the update. */
        IN_PROGRESS,
        NEW
    }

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

    static RolloutState unrecorded(
            @Nullable String release, long generation, Progress progress, Map<String, Turn> turns) {
        Applied applied =
                new Applied(new Inputs(release, generation, null, null, Map.of()), Map.of(), Map.of(), progress);
        return new RolloutState(applied, new Version(null, null), null, turns, null);
    }

    boolean isRollbackTo(String release) {
        return !release.equals(applied.inputs().release()) && release.equals(previous.release());
    }

    Phase phase() {
        return turns.values().stream()
                .map(Turn::phase)
                .max(Comparator.naturalOrder())
                .orElse(waiting == null ? Phase.SETTLED : waiting.phase());
    }

    RolloutState with(@Nullable Wait wait) {
        return new RolloutState(applied, previous, proof, turns, wait);
    }

    RolloutState withoutSpec() {
        return new RolloutState(applied.withoutSpec(), previous, proof, turns, waiting);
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

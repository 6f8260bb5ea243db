package io.davit.test.lifecycle;

import io.davit.operator.Disruption;
import io.davit.operator.plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Everything that has happened in a lifecycle, in one order. It is thread-safe. */
final class Journal {

    /** One thing that has happened. */
    sealed interface Fact {}

    /** The API server has created, updated or deleted an object. */
    record Stored(@Nullable StoredObject before, @Nullable StoredObject after) implements Fact {

        StoredObject object() {
            return after != null ? after : Objects.requireNonNull(before);
        }

        @Override
        public String toString() {
            String verb = before == null
                    ? "created"
                    : after == null ? "deleted" : after.isTerminating() ? "terminating" : "updated";
            return "%s %s: generation %d, ready %s"
                    .formatted(verb, object().id(), object().generation(), object().isReady());
        }

        /** Returns whether this write is the one that deletes the object or makes it terminate. */
        boolean beginsDeletion() {
            return before != null && !before.isTerminating() && (after == null || after.isTerminating());
        }
    }

    /** The owner is about to write a valid spec, or that spec with a mistake. */
    record Editing(int spec, boolean mistaken) implements Fact {}

    /** The operator is idle and has seen every change, so it no longer acts on an earlier spec. */
    record CaughtUp() implements Fact {}

    /** The operator has nothing in flight. */
    record Idle() implements Fact {}

    record OperatorRuns(boolean runs) implements Fact {}

    record ReleaseInstalled(String name, boolean bad) implements Fact {}

    /** The given Secret is about to get other data. */
    record SecretRenewed() implements Fact {}

    /** An administrator is about to set or remove the resource's request to a rollout. */
    record Steering() implements Fact {}

    record TimePassed(Duration by) implements Fact {}

    /** An injected exception has this text in its message, which includes the value of a Secret argument. */
    record Disclosed(String text) implements Fact {}

    /** A method that acts on an observation has returned a Service. */
    record Routed(Step method, Map<String, String> selector) implements Fact {}

    record LeaseHeld(boolean held) implements Fact {}

    /** An action has happened. */
    record Performed(Action action) implements Fact {
        @Override
        public String toString() {
            return Coverage.nameOf(action);
        }
    }

    /** The operator has started to send a write. */
    record Sent(String request) implements Fact {}

    record SentBySecondInstallation(String request) implements Fact {}

    /** An object of the {@link SecondInstallation} in a target was written. */
    record StoredBySecondInstallation(Stored write) implements Fact {}

    /** An administrator is about to let the operator delete the resource's objects in this target. */
    record MoveConfirmed(SimulatedTarget from) implements Fact {}

    /** An Event about the resource was created. */
    record Reported(String type, String reason, String message) implements Fact {}

    /** An object of the {@link Neighbors} was written. */
    record StoredNearby(Stored write) implements Fact {}

    /** A crash or a lost response keeps the operator from knowing how far it has come. */
    record OutcomeUnknown() implements Fact {}

    /** The operator's record of the members is about to be dropped or invalidated. */
    record RecordLost() implements Fact {}

    /** The test itself is about to delete the object with this UID. */
    record Deleting(String uid) implements Fact {}

    record VolumeLost(String member) implements Fact {}

    record ReplacementRequested(String member) implements Fact {}

    /**
     * @param generation that of the resource which the method has received
     * @param member the ID of the member of a guard or a {@code @Join} method; otherwise empty
     * @param disruption null unless the method is a guard that takes one
     */
    record Call(
            Step method,
            long generation,
            String member,
            @Nullable Disruption disruption) implements Fact {

        @Override
        public String toString() {
            return "call of " + method.name() + " " + member + (disruption == null ? "" : " " + disruption);
        }
    }

    record CallEnded(Call call, Outcome outcome) implements Fact {}

    /** How a call ends. */
    enum Outcome {
        RETURNED,
        WAITING,
        STALLED,
        FAILED,

        /** The forecast of an update and the check for a rollback also call methods whose inputs are not ready. */
        FAILED_EARLY
    }

    /** The faults have stopped, and the resource has converged. */
    record Converged() implements Fact {}

    private final List<Fact> facts = new ArrayList<>();

    synchronized void add(Fact fact) {
        facts.add(fact);
    }

    synchronized void clear() {
        facts.clear();
    }

    /** Returns a line for each fact, with all that each write has stored. */
    List<String> lines() {
        return facts().stream()
                .map(fact -> switch (fact) {
                    case Stored write -> write + " " + write.object().content();
                    case StoredNearby(Stored write) ->
                        "nearby, " + write + " " + write.object().content();
                    case StoredBySecondInstallation(Stored write) ->
                        "in the second installation, " + write + " "
                                + write.object().content();
                    case Routed(Step method, Map<String, String> selector) -> method.name() + " selects " + selector;
                    default -> fact.toString();
                })
                .toList();
    }

    synchronized List<Fact> facts() {
        return List.copyOf(facts);
    }
}

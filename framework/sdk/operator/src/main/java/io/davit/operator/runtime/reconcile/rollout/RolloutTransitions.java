package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The state machine of one resource in a rollout. All methods are pure. */
record RolloutTransitions(Pacing pacing) {

    /** What a reconciliation has done with the changes that it found. */
    enum Decision {
        /** There were none that must wait. */
        APPLIED,
        HELD,
        /** They would have to wait, but there is a reason why they must not. */
        UNPACED
    }

    enum Health {
        READY,
        NOT_READY,
        STALLED,
        /** The replica has only just started, and its first calls have not returned. */
        UNKNOWN
    }

    enum Turn {
        NONE,
        OFFERED,
        /** The API server shows that the claimed slot is free. */
        CONFIRMED
    }

    /**
     * What the methods have returned in one reconciliation.
     *
     * @param digests those that must be recorded
     * @param revision empty unless all methods have returned
     */
    record Returned(Decision decision, Map<String, String> digests, Optional<String> revision) {}

    /**
     * @param edited whether the methods have received a spec with which the resource has not been ready yet
     * @param readyBefore whether the resource counts as ready before its update; empty to keep what is recorded
     * @param lastDisruption when a guarded member was last taken out of service
     */
    record Facts(
            long generation,
            boolean edited,
            Returned returned,
            Health health,
            Optional<Boolean> readyBefore,
            Request request,
            Turn turn,
            Optional<Instant> lastDisruption,
            Instant now) {}

    RolloutState next(RolloutState state, Facts facts) {
        if (state.phase().isUpdating()) {
            return facts.request() == Request.SKIP ? state.withPhase(Phase.UNPACED) : watch(state, facts);
        }
        Decision decision = facts.returned().decision();
        if (decision == Decision.HELD) {
            return await(state.withDigests(facts.returned().digests()), facts);
        }
        if (decision == Decision.UNPACED) {
            return state.withPhase(Phase.UNPACED);
        }
        if (facts.health() == Health.READY) {
            return settle(state, facts);
        }
        if (facts.edited() || state.phase() == Phase.UNPACED) {
            // The generation is the record of an edit.
            return state.phase() == Phase.SETTLED ? state : state.withPhase(Phase.UNPACED);
        }
        if (facts.returned().revision().isPresent()) {
            return settle(state, facts);
        }
        // A method has not returned, so a pending update may still be needed.
        RolloutState unchanged = state.withDigests(facts.returned().digests());
        return state.phase().isWaiting() ? pending(unchanged, facts) : unchanged;
    }

    /** Returns when the state changes without any event. */
    Optional<Instant> dueAt(RolloutState state) {
        if (!state.phase().isUpdating()) {
            return Optional.empty();
        }
        if (!state.wasReady()) {
            return Optional.of(state.since().plus(pacing.minReadyTime()));
        }
        if (state.readySince() instanceof Instant readySince) {
            return Optional.of(readySince.plus(pacing.minReadyTime()));
        }
        return state.phase() == Phase.FAILED
                ? Optional.empty()
                : Optional.of(state.since().plus(pacing.progressDeadline()));
    }

    private static RolloutState await(RolloutState state, Facts facts) {
        RolloutState pending = pending(state, facts);
        return switch (facts.request() == Request.SKIP ? Turn.NONE : facts.turn()) {
            case NONE -> pending;
            case OFFERED -> pending.withPhase(Phase.STARTING);
            case CONFIRMED -> pending.withPhase(Phase.UPDATING).withTimes(facts.now(), null);
        };
    }

    private static RolloutState pending(RolloutState state, Facts facts) {
        return state.withPhase(Phase.PENDING)
                .withTimes(state.phase().isWaiting() ? state.since() : facts.now(), null)
                .withWasReady(facts.readyBefore().orElse(state.wasReady()));
    }

    private RolloutState watch(RolloutState state, Facts facts) {
        if (!state.wasReady()) {
            return isDue(state, facts) ? state.withPhase(Phase.UNPACED) : state;
        }
        Instant progress =
                facts.lastDisruption().filter(state.since()::isBefore).orElse(state.since());
        return switch (facts.health()) {
            case UNKNOWN -> state;
            case READY -> {
                RolloutState ready =
                        state.withTimes(progress, Objects.requireNonNullElse(state.readySince(), facts.now()));
                yield isDue(ready, facts) ? settle(state, facts) : ready;
            }
            case STALLED -> state.withPhase(Phase.FAILED).withTimes(progress, null);
            case NOT_READY -> {
                RolloutState unready = state.withTimes(progress, null);
                yield isDue(unready, facts) ? unready.withPhase(Phase.FAILED) : unready;
            }
        };
    }

    private boolean isDue(RolloutState state, Facts facts) {
        return dueAt(state).filter(time -> !facts.now().isBefore(time)).isPresent();
    }

    private static RolloutState settle(RolloutState state, Facts facts) {
        String revision = facts.returned().revision().orElse("");
        return RolloutState.settled(
                facts.generation(), facts.returned().digests(), revision, previousRevision(state, revision, facts));
    }

    /** After a rollback there is none, so that the same release is paced again. */
    private static String previousRevision(RolloutState state, String revision, Facts facts) {
        if (facts.generation() != state.generation() || revision.equals(state.previousRevision())) {
            return "";
        }
        return state.phase() == Phase.SETTLED || revision.equals(state.revision())
                ? state.previousRevision()
                : state.revision();
    }
}

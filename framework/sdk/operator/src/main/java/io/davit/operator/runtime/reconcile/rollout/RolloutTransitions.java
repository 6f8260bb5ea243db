package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Version;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state machine of one resource in the rollouts. All methods are pure. */
record RolloutTransitions(Pacing pacing) {

    enum Health {
        READY,
        NOT_READY,
        STALLED,
        /** The replica has only just started, and its first calls have not returned. */
        UNKNOWN
    }

    enum Grant {
        NONE,
        OFFERED,
        /** The API server shows that the claimed turn is free. */
        CONFIRMED
    }

    /**
     * What has become of the methods' results in one reconciliation.
     *
     * @param conclusive false if a method that has not returned may still have something to hold
     */
    record Returned(Applied applied, @Nullable Held held, boolean conclusive) {}

    /**
     * @param wasReady what the stored status says
     * @param releaseProven whether any resource has been ready with the release
     * @param lastDisruption when a guarded member was last taken out of service
     */
    record Facts(
            Returned returned,
            Health health,
            boolean wasReady,
            Request request,
            Grant grant,
            boolean releaseProven,
            Optional<Instant> lastDisruption,
            Instant now) {}

    RolloutState next(RolloutState before, Facts facts) {
        RolloutState state = watchTurns(before, facts);
        Wait earlier = state.waiting();
        if (!(facts.returned().held() instanceof Held held)) {
            return state.with(
                    state.applied(),
                    earlier == null || facts.returned().conclusive()
                            ? null
                            : new Wait(
                                    earlier.held(), earlier.since(), isReady(earlier, earlier.held(), facts), false));
        }
        boolean ready = isReady(earlier, held, facts);
        boolean release = held.causes().contains(RolloutState.RELEASE);
        Grant grant = facts.request() == Request.SKIP ? Grant.NONE : facts.grant();
        if (facts.request() == Request.NOW || grant == Grant.CONFIRMED) {
            return startTurns(state, held, ready, facts.now());
        }
        if (held.edit() && !release) {
            return startTurns(state, held, false, facts.now()); // a failure may be the edit's
        }
        Wait wait = new Wait(held, earlier == null ? facts.now() : earlier.since(), ready, grant == Grant.OFFERED);
        return new RolloutState(
                state.applied(), state.previous(), release ? "" : state.provenRelease(), state.turns(), wait);
    }

    /** Returns when a turn changes without any event. */
    Optional<Instant> dueAt(Turn turn) {
        if (turn.readySince() instanceof Instant readySince) {
            return Optional.of(readySince.plus(pacing.minReadyTime()));
        }
        return turn.failed()
                ? Optional.empty()
                : Optional.of(turn.since().plus(turn.wasReady() ? pacing.progressDeadline() : pacing.minReadyTime()));
    }

    /** A resource that only the wait has impaired counts as it was before. */
    private static boolean isReady(@Nullable Wait earlier, Held held, Facts facts) {
        if (facts.health() == Health.UNKNOWN || held.need().impairs()) {
            return earlier == null ? facts.wasReady() : earlier.ready();
        }
        return facts.health() == Health.READY;
    }

    private static RolloutState startTurns(RolloutState state, Held held, boolean ready, Instant now) {
        Map<String, Turn> turns = new TreeMap<>(state.turns());
        held.causes().forEach(cause -> turns.put(cause, new Turn(now, ready, null, false)));
        Applied applied = state.applied();
        String release = held.causes().contains(RolloutState.RELEASE)
                ? applied.inputs().release()
                : state.previous().release();
        return new RolloutState(
                new Applied(held.inputs(), applied.objects(), applied.replicas(), ""),
                new Version(release, applied.revision()),
                state.provenRelease(),
                turns,
                null);
    }

    private RolloutState watchTurns(RolloutState state, Facts facts) {
        Applied applied = facts.returned().applied();
        String provenRelease = state.provenRelease();
        Map<String, Turn> turns = new TreeMap<>();
        for (Map.Entry<String, Turn> each : state.turns().entrySet()) {
            boolean release = each.getKey().equals(RolloutState.RELEASE);
            Turn turn = observe(each.getValue(), facts);
            boolean due = facts.health() != Health.UNKNOWN
                    && dueAt(turn).filter(time -> !facts.now().isBefore(time)).isPresent();
            // A resource that was not ready keeps its turn until the release is proven, so that no second one gets it.
            boolean expired = due && !turn.wasReady() && (!release || facts.releaseProven());
            if (due && turn.readySince() != null) {
                provenRelease = release ? applied.inputs().release() : provenRelease;
            } else if (!expired && facts.request() != Request.SKIP) {
                boolean failed = turn.failed() || (turn.wasReady() && (due || facts.health() == Health.STALLED));
                turns.put(each.getKey(), new Turn(turn.since(), turn.wasReady(), turn.readySince(), failed));
            }
        }
        // After a rollback there is no previous version, so that the same release is paced again.
        Version previous = state.previous();
        previous = new Version(
                previous.release().equals(applied.inputs().release()) ? "" : previous.release(),
                previous.revision().equals(applied.revision()) && turns.isEmpty() ? "" : previous.revision());
        return new RolloutState(applied, previous, provenRelease, turns, state.waiting());
    }

    private static Turn observe(Turn turn, Facts facts) {
        if (facts.health() == Health.UNKNOWN) {
            return turn;
        }
        return new Turn(
                facts.lastDisruption().filter(turn.since()::isBefore).orElse(turn.since()),
                turn.wasReady(),
                facts.health() == Health.READY ? Objects.requireNonNullElse(turn.readySince(), facts.now()) : null,
                turn.failed());
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.rollout.RolloutOrder.Standing;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unfinished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Version;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
     * @param edited whether the spec differs from the recorded one, even if it has been rejected
     * @param lastDisruption when a guarded member was last taken out of service
     */
    record Facts(
            Returned returned,
            Health health,
            boolean wasReady,
            boolean edited,
            Request request,
            Grant grant,
            Standing release,
            Optional<Instant> lastDisruption,
            Instant now) {}

    /** Returns the state by which writes are judged. A skip takes effect before the end of the turns has been stored. */
    static RolloutState inEffect(RolloutState state, Request request) {
        return request == Request.SKIP
                ? new RolloutState(state.applied(), state.previous(), state.proof(), Map.of(), state.waiting())
                : state;
    }

    RolloutState next(RolloutState before, Facts facts) {
        RolloutState state = watchTurns(before, facts);
        Wait earlier = state.waiting();
        if (!(facts.returned().held() instanceof Held held)) {
            return earlier == null || facts.returned().conclusive()
                    ? state.with(null)
                    : state.with(
                            new Wait(earlier.held(), earlier.since(), isReady(earlier, earlier.held(), facts), false));
        }
        boolean ready = isReady(earlier, held, facts);
        // The coordinator has checked the halt and the budget with the stored wait, which must still be true.
        boolean granted = facts.request() != Request.SKIP
                && earlier != null
                && earlier.held().causes().equals(held.causes())
                && (ready || !earlier.ready())
                && (held.isEdited() || !earlier.held().isEdited());
        if (facts.request() == Request.NOW || (granted && facts.grant() == Grant.CONFIRMED)) {
            return startTurns(state, held, ready, facts.now());
        }
        Instant since = earlier == null ? facts.now() : earlier.since();
        return state.with(new Wait(held, since, ready, granted && facts.grant() == Grant.OFFERED));
    }

    /** Returns whether the administrator's request has been carried out, so that its annotation is removed. */
    static boolean answersRequest(RolloutState before, RolloutState next, Facts facts) {
        return next.waiting() == null
                && switch (facts.request()) {
                    case NOW -> facts.returned().conclusive();
                    case SKIP -> !before.turns().isEmpty();
                    case NONE -> false;
                };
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

    /** An edited resource counts as not ready. One that only the wait has impaired counts as it was before. */
    private static boolean isReady(@Nullable Wait earlier, Held held, Facts facts) {
        if (held.isEdited()) {
            return false;
        }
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
        Version previous = new Version(release, applied.revision());
        Applied begun = applied.with(held.inputs(), new Unfinished(Set.of()));
        return new RolloutState(begun, previous, state.proof(), turns, null);
    }

    private RolloutState watchTurns(RolloutState state, Facts facts) {
        Applied applied = facts.returned().applied();
        String release = applied.inputs().release();
        boolean sameRelease = release != null && release.equals(state.previous().release());
        Proof proof = state.proof();
        if (release != null && isUnaffected(state, applied)) {
            proof = new Proof(release, facts.now(), true);
        }
        Map<String, Turn> turns = new TreeMap<>();
        for (Map.Entry<String, Turn> each : state.turns().entrySet()) {
            boolean ofRelease = each.getKey().equals(RolloutState.RELEASE);
            Turn turn = observe(each.getValue(), facts);
            boolean due = facts.health() != Health.UNKNOWN
                    && dueAt(turn).filter(time -> !facts.now().isBefore(time)).isPresent();
            // A resource that was not ready keeps its turn until the release is proven, so that no second one gets it.
            // Only those that already wait can have the same update if the release has no ID of its own.
            boolean expired = due
                    && !turn.wasReady()
                    && (!ofRelease
                            || facts.release() == Standing.PROVEN
                            || (sameRelease && facts.release() == Standing.UNAWAITED));
            if (due && turn.readySince() != null) {
                proof = ofRelease && release != null ? new Proof(release, facts.now(), false) : proof;
            } else if (!expired && facts.request() != Request.SKIP) {
                boolean failed = turn.failed() || (turn.wasReady() && (due || facts.health() == Health.STALLED));
                turns.put(each.getKey(), new Turn(turn.since(), turn.wasReady(), turn.readySince(), failed));
            }
        }
        // After a rollback there is no previous version, so that the same release is paced again.
        Version previous = state.previous();
        if (turns.isEmpty()) {
            previous = new Version(
                    sameRelease ? null : previous.release(),
                    Objects.equals(previous.revision(), applied.revision()) ? null : previous.revision());
        }
        return new RolloutState(applied, previous, proof, turns, state.waiting());
    }

    private static boolean isUnaffected(RolloutState state, Applied next) {
        return state.applied().inputs().release() instanceof String former
                && !former.equals(next.inputs().release())
                && next.revision() instanceof String revision
                && revision.equals(state.applied().revision());
    }

    private static Turn observe(Turn turn, Facts facts) {
        // An edit does not lift a halt, because that failure came before it.
        boolean wasReady = turn.wasReady() && (turn.failed() || !facts.edited());
        // The first edit restarts the turn, so that the next resource still waits for the minimum ready time.
        Instant since = wasReady == turn.wasReady() ? turn.since() : facts.now();
        if (facts.health() == Health.UNKNOWN) {
            return new Turn(since, wasReady, turn.readySince(), turn.failed());
        }
        return new Turn(
                facts.lastDisruption().filter(since::isBefore).orElse(since),
                wasReady,
                facts.health() == Health.READY ? Objects.requireNonNullElse(turn.readySince(), facts.now()) : null,
                turn.failed());
    }
}

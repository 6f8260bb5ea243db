package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Decision;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Facts;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Health;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Turn;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link RolloutTransitions} of one resource in one reconciliation. */
final class PacedPass implements RolloutPass {

    private final Rollouts rollouts;
    private final Rollouts.Parts parts;
    private final RolloutTransitions transitions;
    private final CurrentResource resource;
    private final StepScope scope;
    private final Key key;
    private final long generation;
    private final boolean storedReady;
    private final boolean edited;
    private final @Nullable LastPass last;
    private final RolloutGate gate;
    private RolloutState state;

    PacedPass(Rollouts rollouts, CurrentResource resource, StepScope scope, @Nullable LastPass last) {
        HasMetadata stored = resource.get();
        this.rollouts = rollouts;
        this.parts = rollouts.parts();
        this.transitions = new RolloutTransitions(rollouts.pacing());
        this.resource = resource;
        this.scope = scope;
        this.last = last;
        this.key = Key.of(stored);
        this.generation = Objects.requireNonNullElse(stored.getMetadata().getGeneration(), 0L);
        this.storedReady = parts.statusWriter().isReady(stored);
        this.state = readState(stored);
        // With the last accepted spec, the methods would bring the new release without the edit.
        this.edited = state.generation() != generation && scope.hasCurrentSpec();
        boolean open = edited || state.phase().isUpdating() || state.phase() == Phase.UNPACED;
        this.gate = new RolloutGate(rollouts, stored, scope, state, last, open);
    }

    /** A record is out of date if the resource became ready with another generation while pacing was off. */
    private RolloutState readState(HasMetadata stored) {
        return rollouts.annotation()
                .read(stored)
                .filter(it -> it.generation() == generation
                        || it.phase().isUpdating()
                        || !storedReady
                        || !rollouts.plan().writesStandardConditions())
                .orElseGet(() -> RolloutState.unrecorded(storedReady ? generation : 0));
    }

    @Override
    public List<DesiredObject<?>> admit(Step step, List<DesiredObject<?>> result) {
        return gate.admit(step, result);
    }

    @Override
    public StepResult adjust(Step step, StepResult result) {
        return gate.adjust(step, result);
    }

    @Override
    public boolean permitsPruning(BooleanSupplier undesired) {
        return gate.permitsPruning(undesired);
    }

    @Override
    public Report finish(Optional<List<Problem>> problems) {
        Health health = problems.map(PacedPass::healthOf).orElse(Health.UNKNOWN);
        Returned returned = gate.conclude(health);
        Request request = Request.of(resource.get());
        RolloutState before = state;
        RolloutState next = transitions.next(
                before,
                new Facts(
                        scope.hasCurrentSpec() ? generation : before.generation(),
                        edited,
                        returned,
                        health,
                        readyBefore(health),
                        request,
                        returned.decision() == Decision.HELD ? findTurn() : Turn.NONE,
                        parts.slots().slotSince(resource.get()),
                        scope.now()));
        boolean answered = request == Request.NOW
                ? !next.phase().isWaiting() && health != Health.UNKNOWN
                : request == Request.SKIP && before.phase().isUpdating();
        if (!next.equals(before) || answered || needsFirstRecord()) {
            rollouts.store(resource, next, answered);
            state = next;
        }
        gate.toLastPass(resource.get(), health)
                .ifPresentOrElse(pass -> rollouts.remember(key, pass), () -> rollouts.forget(key));
        if (next.phase() != before.phase()) {
            RolloutMessages.recordEvent(parts.events(), resource.get(), before.phase(), next.phase());
        }
        parts.coordinator().onReconciled(key, before.phase(), next.phase());
        boolean proceeds = next.phase() != before.phase()
                && (next.phase() == Phase.STARTING || next.phase() == Phase.UPDATING || next.phase() == Phase.UNPACED);
        // A deadline that has passed while the health was unknown takes effect when the calls return.
        return Report.of(
                proceeds
                        ? Requeue.IMMEDIATELY
                        : Requeue.at(transitions
                                .dueAt(next)
                                .filter(scope.now()::isBefore)
                                .orElse(null)));
    }

    /** Without a {@code Ready} condition, any status would make a new resource seem to have been ready. */
    private boolean needsFirstRecord() {
        return !rollouts.plan().writesStandardConditions()
                && rollouts.annotation().read(resource.get()).isEmpty();
    }

    private Turn findTurn() {
        if (state.phase() == Phase.STARTING) {
            return parts.coordinator().confirm(key) ? Turn.CONFIRMED : Turn.NONE;
        }
        return parts.coordinator().isTurnOf(key) ? Turn.OFFERED : Turn.NONE;
    }

    /**
     * If a resource has not been ready in this process, the release itself may be the reason. It then counts as it was
     * before, or such a release would make all resources seem to have been broken anyway.
     */
    private Optional<Boolean> readyBefore(Health health) {
        if (health == Health.READY || (health != Health.UNKNOWN && last != null && last.hasBeenReady())) {
            return Optional.of(health == Health.READY);
        }
        return state.phase().isWaiting() ? Optional.empty() : Optional.of(storedReady);
    }

    private static Health healthOf(List<Problem> problems) {
        if (problems.isEmpty()) {
            return Health.READY;
        }
        return problems.stream().anyMatch(problem -> problem.severity() == Severity.STALLED)
                ? Health.STALLED
                : Health.NOT_READY;
    }

    @Override
    public Optional<Condition> condition() {
        HasMetadata stored = resource.get();
        if (state.phase() == Phase.FAILED) {
            return Optional.of(RolloutMessages.failed(stored));
        }
        if (!state.phase().isWaiting()) {
            return Optional.empty();
        }
        if (parts.coordinator().hasLooked()) {
            return Optional.of(
                    RolloutMessages.pending(stored, parts.coordinator().failure()));
        }
        // After a restart, a halt stays visible until the coordinator has seen it again.
        return parts.statusWriter().storedConditions(stored).stream()
                .filter(each ->
                        StatusWriter.UPDATE_PENDING_TYPE.equals(each.getType()) && "True".equals(each.getStatus()))
                .findFirst()
                .or(() -> Optional.of(RolloutMessages.pending(stored, Optional.empty())));
    }
}

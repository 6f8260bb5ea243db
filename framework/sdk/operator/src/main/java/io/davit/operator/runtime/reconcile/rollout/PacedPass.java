package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Facts;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Grant;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Health;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Permit;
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
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link RolloutTransitions} of one resource in one reconciliation. */
final class PacedPass implements RolloutPass {

    private final Rollouts rollouts;
    private final Rollouts.Parts parts;
    private final RolloutTransitions transitions;
    private final CurrentResource resource;
    private final StepScope scope;
    private final Key key;
    private final RolloutGate gate;
    private RolloutState state;

    PacedPass(Rollouts rollouts, CurrentResource resource, StepScope scope) {
        this.rollouts = rollouts;
        this.parts = rollouts.parts();
        this.transitions = new RolloutTransitions(rollouts.pacing());
        this.resource = resource;
        this.scope = scope;
        this.key = Key.of(resource.get());
        this.state = rollouts.read(resource.get());
        this.gate = new RolloutGate(rollouts, resource.get(), scope, state);
    }

    @Override
    public Report start() {
        if (state.equals(RolloutState.unrecorded(rollouts.release(), 0))
                && rollouts.annotation().read(resource.get()).isEmpty()) {
            rollouts.store(resource, state, false);
        }
        return Report.EMPTY;
    }

    @Override
    public List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        List<DesiredObject<?>> admitted = gate.admit(arguments, result);
        if (gate.hold().isPresent() && isEditPending()) {
            scope.setSpecProblem(RolloutMessages.editWaits(resource.get()));
        }
        return admitted;
    }

    @Override
    public Permit permitOf(Step step) {
        return gate.hold().map(hold -> hold.permitOf(step)).orElse(Permit.DELETE);
    }

    @Override
    public StepResult qualify(Step step, StepResult result) {
        return gate.hold().map(hold -> hold.qualify(step, result)).orElse(result);
    }

    @Override
    public Predicate<HasMetadata> retention(BooleanSupplier undesired) {
        return gate.retention(undesired);
    }

    @Override
    public Report finish(Optional<List<Problem>> problems) {
        Health health = problems.map(this::healthOf).orElse(Health.UNKNOWN);
        Returned returned = gate.conclude();
        Request request = Request.of(resource.get());
        RolloutState before = state;
        RolloutState next = transitions.next(
                before,
                new Facts(
                        returned,
                        health,
                        parts.statusWriter().isReady(resource.get()),
                        request,
                        findGrant(returned.held(), health == Health.READY),
                        parts.coordinator().isReleaseProven(),
                        before.turns().isEmpty()
                                ? Optional.empty()
                                : parts.slots().slotSince(resource.get()),
                        scope.now()));
        boolean answered = request == Request.NOW
                ? next.waiting() == null && returned.conclusive()
                : request == Request.SKIP && !before.turns().isEmpty();
        if (!next.equals(before) || answered) {
            rollouts.store(resource, next, answered);
            state = next;
        }
        RolloutMessages.recordEvent(parts.events(), resource.get(), before, next);
        parts.coordinator().onReconciled(key, before, next);
        // A deadline that has passed while the health was unknown takes effect when the calls return.
        Requeue requeue = next.turns().values().stream()
                .flatMap(turn -> transitions.dueAt(turn).stream())
                .filter(scope.now()::isBefore)
                .map(Requeue::at)
                .reduce(
                        returned.held() != null && proceeds(before, next) ? Requeue.IMMEDIATELY : Requeue.NEVER,
                        Requeue::and);
        return Report.of(requeue).withProblems(findProblem(returned).stream().toList());
    }

    /** Returns whether the stored state lets the next reconciliation get further. */
    private static boolean proceeds(RolloutState before, RolloutState next) {
        return !(next.waiting() instanceof Wait wait)
                || wait.claimed()
                || !next.applied().replicas().equals(before.applied().replicas())
                || !next.applied().inputs().equals(before.applied().inputs())
                || (before.waiting() instanceof Wait earlier
                        && !earlier.held().inputs().equals(wait.held().inputs()));
    }

    private Optional<Problem> findProblem(Returned returned) {
        if (!(returned.held() instanceof Held held)) {
            return Optional.empty();
        }
        OperatorPlan plan = rollouts.plan();
        if (held.need().impairs()
                || plan.steps().stream()
                        .anyMatch(step ->
                                plan.actsOnObservation(step) && Hold.needsNewObject(scope.resultOf(step.name())))) {
            return Optional.of(RolloutMessages.failoverWaits(resource.get()));
        }
        if (held.edit()) {
            return Optional.of(RolloutMessages.editWaits(resource.get()));
        }
        return gate.inputs().isEditOf(returned.applied().inputs())
                ? Optional.of(new Problem(null, Severity.WAITING, Problem.PROGRESSING, "the edit is being applied"))
                : Optional.empty();
    }

    private boolean isEditPending() {
        return gate.inputs().isEditOf(state.applied().inputs());
    }

    /** The coordinator has decided from the stored causes and readiness, which must still hold. */
    private Grant findGrant(@Nullable Held held, boolean ready) {
        if (held == null
                || !(state.waiting() instanceof Wait wait)
                || !wait.held().causes().equals(held.causes())
                || (wait.ready() && !ready && !held.need().impairs())) {
            return Grant.NONE;
        }
        if (wait.claimed()) {
            return parts.coordinator().confirm(key) ? Grant.CONFIRMED : Grant.NONE;
        }
        return parts.coordinator().isTurnOf(key) ? Grant.OFFERED : Grant.NONE;
    }

    private Health healthOf(List<Problem> problems) {
        if (problems.isEmpty()
                || (gate.hold().filter(hold -> !hold.hasUnfinishedEdit()).isPresent()
                        && problems.equals(List.of(RolloutMessages.editWaits(resource.get()))))) {
            return Health.READY;
        }
        return problems.stream().anyMatch(problem -> problem.severity() == Severity.STALLED)
                ? Health.STALLED
                : Health.NOT_READY;
    }

    @Override
    public Optional<Condition> condition() {
        HasMetadata stored = resource.get();
        if (!(state.waiting() instanceof Wait wait)) {
            return state.phase() == Phase.FAILED ? Optional.of(RolloutMessages.failed(stored)) : Optional.empty();
        }
        // After a restart, a halt stays visible until the coordinator has seen it again.
        return parts.statusWriter().storedConditions(stored).stream()
                .filter(each -> !parts.coordinator().hasLooked()
                        && StatusWriter.UPDATE_PENDING_TYPE.equals(each.getType())
                        && "True".equals(each.getStatus()))
                .findFirst()
                .or(() -> Optional.of(RolloutMessages.pending(
                        stored,
                        wait,
                        parts.coordinator().findFailure(wait.held().causes()))));
    }
}

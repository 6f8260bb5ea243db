package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.UpdatePolicy;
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
import io.davit.operator.runtime.status.UpdatePending;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Carries out the {@link RolloutTransitions} of one resource in one reconciliation. */
final class PacedPass implements UpdatePolicy.Pass {

    private final Rollouts rollouts;
    private final RolloutTransitions transitions;
    private final CurrentResource resource;
    private final StepScope scope;
    private final Key key;
    private final RolloutGate gate;
    private RolloutState state;
    private boolean stored;

    PacedPass(Rollouts rollouts, CurrentResource resource, StepScope scope) {
        this.rollouts = rollouts;
        this.transitions = new RolloutTransitions(rollouts.pacing());
        this.resource = resource;
        this.scope = scope;
        this.key = Key.of(resource.get());
        Optional<RolloutState> recorded = rollouts.read(resource.get());
        this.state = recorded.orElseGet(() -> rollouts.reconstruct(resource.get(), scope.now()));
        this.stored = recorded.isPresent() && rollouts.annotation().textOf(resource.get()) != null;
        this.gate = new RolloutGate(
                rollouts, resource.get(), scope, RolloutTransitions.inEffect(state, Request.of(resource.get())));
    }

    @Override
    public Report start() {
        if (!stored) {
            rollouts.invalidateRestoredStatus(resource);
            rollouts.store(resource, state, false);
            stored = true;
        }
        return Report.EMPTY;
    }

    @Override
    public List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        List<DesiredObject<?>> admitted = gate.admit(arguments, result);
        if (gate.hold().isPresent() && gate.inputs().isEditOf(state.applied().inputs())) {
            scope.setSpecProblem(RolloutMessages.editWaits(resource.get()));
        }
        // This reconciliation may never store its result. A revert must then still count as an edit.
        if (gate.appliesEdit() && state.applied().inputs().spec() != null) {
            RolloutState begun = state.withoutSpec();
            rollouts.store(resource, begun, false);
            state = begun;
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
        Health health = problems.map(PacedPass::healthOf).orElse(Health.UNKNOWN);
        Returned returned = gate.conclude(health == Health.READY);
        RolloutState before = state;
        Facts facts = new Facts(
                returned,
                health,
                rollouts.statusReader().isReady(resource.get()),
                gate.isEdited(),
                Request.of(resource.get()),
                returned.held() == null ? Grant.NONE : findGrant(),
                rollouts.coordinator().standing(),
                before.turns().isEmpty() ? Optional.empty() : rollouts.slots().slotSince(resource.get()),
                scope.now());
        RolloutState next = transitions.next(before, facts);
        boolean answered = RolloutTransitions.answersRequest(before, next, facts);
        if (!next.equals(before) || answered || (!stored && next.phase() != Phase.SETTLED)) {
            rollouts.store(resource, next, answered);
            state = next;
        }
        RolloutMessages.recordEvent(rollouts.events(), resource.get(), before, next);
        rollouts.coordinator().onReconciled(key, before, next);
        boolean proceeds = proceeds(before, next) || (health != Health.UNKNOWN && gate.inheritsWait());
        boolean repeats = returned.held() == null ? gate.canJudgeAgain() : proceeds;
        rollouts.memoOf(resource.get()).started |= health != Health.UNKNOWN;
        // A deadline that has passed while the health was unknown takes effect when the calls return.
        Requeue requeue = next.turns().values().stream()
                .flatMap(turn -> transitions.dueAt(turn).stream())
                .filter(scope.now()::isBefore)
                .map(Requeue::at)
                .reduce(repeats ? Requeue.IMMEDIATELY : Requeue.NEVER, Requeue::and);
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
        if (held.edit() == RolloutState.Edit.NEW
                || gate.hold().filter(Hold::interruptsUpdate).isPresent()) {
            return Optional.of(RolloutMessages.editWaits(resource.get()));
        }
        return gate.inputs().isEditOf(returned.applied().inputs())
                ? Optional.of(new Problem(null, Severity.WAITING, Problem.PROGRESSING, "the edit is being applied"))
                : Optional.empty();
    }

    private Grant findGrant() {
        if (state.waiting() instanceof Wait wait && wait.claimed()) {
            return rollouts.coordinator().confirm(key) ? Grant.CONFIRMED : Grant.NONE;
        }
        return rollouts.coordinator().isTurnOf(key) ? Grant.OFFERED : Grant.NONE;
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
        HasMetadata current = resource.get();
        if (!(state.waiting() instanceof Wait wait)) {
            return state.phase() == Phase.FAILED ? Optional.of(RolloutMessages.failed(current)) : Optional.empty();
        }
        Optional<Key> failure = rollouts.coordinator().findFailure(wait.held().causes());
        // After a restart, a halt stays visible until the coordinator has seen it again.
        return rollouts.statusReader().storedConditions(current).stream()
                .filter(each -> !rollouts.coordinator().hasLooked()
                        && UpdatePending.TYPE.equals(each.getType())
                        && "True".equals(each.getStatus()))
                .findFirst()
                .or(() -> Optional.of(RolloutMessages.pending(current, wait, failure)));
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Forecast;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Verdict;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Finished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Progress;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unfinished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides in one reconciliation whether a resource must wait. That is so if a cause for which it has no turn has changed
 * and a forecast does not show that the update is harmless, or if pods would restart and nothing explains why.
 */
final class RolloutGate {

    private final Rollouts rollouts;
    private final OperatorPlan plan;
    private final String release;
    private final HasMetadata resource;
    private final StepScope scope;
    private final RolloutState state;
    private final Inputs recorded;
    private final Rollouts.Memo memo;
    private final ObjectDigests written;
    private final FirstCalls firstCalls;
    private final Set<String> admittedMethods = new TreeSet<>();
    private final Set<String> admittedObjects = new HashSet<>();
    private final List<Step> unreadReferences;
    private final boolean edited;
    private Inputs inputs;
    private boolean unexplained;

    /** The external calls without whose results a held change cannot be judged. */
    private List<Step> awaitedCalls = List.of();

    private @Nullable Forecast forecast;
    private @Nullable Hold hold;

    RolloutGate(Rollouts rollouts, HasMetadata resource, StepScope scope, RolloutState state) {
        this.rollouts = rollouts;
        this.plan = rollouts.plan();
        this.release = rollouts.pacing().release();
        this.resource = resource;
        this.scope = scope;
        this.state = state;
        this.recorded = state.applied().inputs();
        this.memo = rollouts.memoOf(resource);
        this.written = new ObjectDigests(rollouts.api());
        this.firstCalls = new FirstCalls(rollouts, resource, scope);
        this.unreadReferences = plan.steps(Role.DESIRED)
                .flatMap(rollouts::inputsOf)
                .filter(step -> step.role() == Role.RELATED)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        Inputs current = Inputs.of(rollouts.api(), release, resource);
        this.edited = current.isEditOf(recorded);
        this.inputs = scope.hasCurrentSpec() ? current : current.withSpecOf(recorded);
    }

    List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        Step step = arguments.step();
        // A forecast lacks the results of external calls, so each method that can restart pods needs its own.
        boolean unjudged = step.canDisrupt() || (forecast == null && !(state.waiting() == null && mayBeFailover(step)));
        if (hold == null
                && unjudged
                && differs(step, result)
                && (!causes().isEmpty() || !isExplained(step, scope) || precedesUnexplainedRestart())) {
            decide(arguments);
        }
        if (hold != null) {
            return hold.admit(arguments, result);
        }
        // If a guess were recorded, the same result would not be judged once it is certain.
        if (arguments.permit().allows(Permit.DELETE) || !step.canDisrupt() || isExplained(step, scope)) {
            result.forEach(written::add);
        }
        if (arguments.permit().allows(Permit.DELETE)) {
            result.forEach(each -> admittedObjects.add(ObjectDigests.nameOf(each)));
        }
        admittedMethods.add(step.name());
        memo.admittedMethods.add(step.name());
        return result;
    }

    /** @param undesired finds whether there is anything to prune */
    Predicate<HasMetadata> retention(BooleanSupplier undesired) {
        if (hold == null && forecast == null && hasChangedCauses() && undesired.getAsBoolean() && !causes().isEmpty()) {
            decide(null);
        }
        return hold == null ? object -> false : hold::retains;
    }

    Optional<Hold> hold() {
        return Optional.ofNullable(hold);
    }

    boolean isEdited() {
        return edited;
    }

    /** The release does not change the objects of a method whose result this process has applied. */
    private boolean mayBeFailover(Step step) {
        return plan.actsOnObservation(step) && memo.admittedMethods.contains(step.name());
    }

    /** Returns whether an edit, a changed reference, a turn or a rollback accounts for another result of a method. */
    private boolean isExplained(Step step, StepScope results) {
        return isExplained(step, results, Edit.NONE, Set.of());
    }

    /** An edit or a reference that is held explains nothing further, because all objects that it changes are held. */
    private boolean isExplained(Step step, StepScope results, Edit heldEdit, Set<String> heldCauses) {
        return (inputs.isEditOf(recorded) && heldEdit != Edit.NEW)
                || state.applied().isUnfinished(step)
                || state.turns().containsKey(RolloutState.RELEASE)
                || isRollback()
                || rollouts.inputsOf(step)
                        .flatMap(input -> referencesOf(input, results).stream())
                        .flatMap(recorded::changedIn)
                        .anyMatch(reference -> !heldCauses.contains(reference));
    }

    private boolean isRollback() {
        return !release.equals(recorded.release())
                && release.equals(state.previous().release());
    }

    private boolean differs(Step step, List<DesiredObject<?>> result) {
        Map<String, Fingerprint> applied = state.applied().objects();
        Set<String> names = result.stream().map(ObjectDigests::nameOf).collect(Collectors.toSet());
        Predicate<DesiredObject<?>> changed =
                each -> !written.compute(each).equals(applied.get(ObjectDigests.nameOf(each)));
        return result.stream().filter(each -> !each.isPreviousResult()).anyMatch(changed)
                || rollouts.dependents().listDependents(resource, step).stream()
                        .map(ObjectDigests::nameOf)
                        .filter(name -> !names.contains(name))
                        .anyMatch(name -> applied.containsKey(name) || hasChangedCauses());
    }

    private boolean hasChangedCauses() {
        return changedCauses().findAny().isPresent();
    }

    /** Includes the references that no other resource has. */
    private Stream<String> changedCauses() {
        boolean waits = waitsFor(RolloutState.RELEASE) && heldWithThisRelease().isPresent();
        boolean pending = release.equals(recorded.release()) ? unexplained || waits : !isRollback();
        boolean unknown = recorded.release() == null && state.turns().isEmpty();
        return Stream.concat(
                        pending ? Stream.of(RolloutState.RELEASE) : Stream.empty(),
                        unknown ? inputs().related().keySet().stream() : recorded.changedIn(inputs().related()))
                .filter(cause -> !state.turns().containsKey(cause));
    }

    private Set<String> causes() {
        return changedCauses()
                .filter(cause -> cause.equals(RolloutState.RELEASE)
                        || waitsFor(cause)
                        || rollouts.coordinator().isShared(cause, Key.of(resource)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean waitsFor(String cause) {
        return state.waiting() instanceof Wait wait && wait.held().causes().contains(cause);
    }

    /** Returns whether another process began the wait, and this one has not yet seen the results of its first calls. */
    boolean inheritsWait() {
        return !memo.started && heldWithThisRelease().isPresent();
    }

    private Optional<Held> heldWithThisRelease() {
        return Optional.ofNullable(state.waiting())
                .map(Wait::held)
                .filter(held -> release.equals(held.inputs().release()));
    }

    /** @param current the call whose result is about to be applied, or null for a prune */
    private void decide(@Nullable Arguments current) {
        boolean caused = !causes().isEmpty();
        Map<String, Fingerprint> unchanged = Map.of();
        if (!caused || memo.disruptive == null || !heldWithThisRelease().equals(Optional.of(memo.disruptive))) {
            Forecast found = newForecast();
            forecast = found;
            boolean restarts = current != null && restartsUnexplained(found, current);
            List<Step> lacking = !caused && !restarts && current != null && mayBeUnnamedRelease(current)
                    ? firstCalls.findLacking(found)
                    : List.of();
            boolean passes =
                    caused || current == null ? found.verdict() == Verdict.HARMLESS : !restarts && lacking.isEmpty();
            if (passes || found.revision().equals(state.previous().revision())) {
                return;
            }
            awaitedCalls = lacking;
            unchanged = found.unchanged();
            // A turn for a reference would deliver an unnamed release too, and be blamed for its failure.
            unexplained = !caused || restarts;
        }
        plan.steps().stream()
                .filter(caused ? plan::actsOnObservation : plan::dependsOnObservation)
                .map(Step::name)
                .filter(memo.admittedMethods::contains)
                .forEach(admittedMethods::add);
        Need need = state.waiting() instanceof Wait wait ? wait.held().need() : Need.NONE;
        Held first = new Held(Set.of(), inputs(), admittedMethods, Map.of(), Edit.NONE, need);
        Held before = heldWithThisRelease().orElse(first);
        HeldChanges changes = new HeldChanges(plan, before, this::inputs, inheritsWait());
        admittedObjects.forEach(changes::onUnchanged);
        Predicate<Step> explained = step -> isExplained(step, scope, before.edit(), before.causes());
        hold = new Hold(rollouts, resource, state.applied(), unchanged, written, changes, explained);
    }

    private Forecast newForecast() {
        return rollouts.forecaster()
                .forecast(resource, scope, written, state.applied().objects());
    }

    /**
     * A change that is explained may carry an unnamed release too. That shows in the other workloads, as long as this process
     * has not applied them.
     */
    private boolean precedesUnexplainedRestart() {
        return plan.steps(Role.DESIRED)
                        .filter(step -> step.canDisrupt() && !memo.admittedMethods.contains(step.name()))
                        .anyMatch(step -> !isExplained(step, scope))
                && restartsUnexplained(newForecast(), call -> false);
    }

    /** A guess counts only when it is written, and restarts no guarded member. */
    private boolean restartsUnexplained(Forecast found, Arguments current) {
        Step step = current.step();
        boolean guessRestarts = current.permit() == Permit.UPDATE && !plan.isGuarded(step);
        return (step.canDisrupt() && found.scope().resultOf(step.name()) instanceof StepResult.Unknown)
                || restartsUnexplained(
                        found, call -> guessRestarts && call.step().equals(step));
    }

    private boolean restartsUnexplained(Forecast found, Predicate<Arguments> guessCounts) {
        return found.restarting().stream()
                .filter(call -> call.permit().allows(Permit.DELETE) || guessCounts.test(call))
                .anyMatch(call -> !isExplained(call.step(), found.scope()));
    }

    /** Such a release shows in the first result that a process has for a method. A failover must not wait for calls. */
    private boolean mayBeUnnamedRelease(Arguments call) {
        return call.permit().allows(Permit.DELETE)
                && !plan.actsOnObservation(call.step())
                && !memo.admittedMethods.contains(call.step().name());
    }

    /** Returns whether a result that the forecast has lacked has arrived later in this reconciliation. */
    boolean canJudgeAgain() {
        return awaitedCalls.stream().anyMatch(firstCalls::hasReturned);
    }

    /** Returns the inputs with the references that have been resolved so far. */
    Inputs inputs() {
        for (Step step : List.copyOf(unreadReferences)) {
            referencesOf(step, scope).ifPresent(digests -> {
                unreadReferences.remove(step);
                inputs = inputs.completedWith(digests);
            });
        }
        return inputs;
    }

    private Optional<Map<String, String>> referencesOf(Step step, StepScope results) {
        List<? extends HasMetadata> objects = switch (results.resultOf(step.name())) {
            case StepResult.Objects found when step.role() == Role.RELATED -> found.objects();
            case StepResult.Absent absent -> absent.others();
            case null, default -> null;
        };
        return Optional.ofNullable(objects)
                .map(found -> Inputs.digestsOf(
                        rollouts.api(), rollouts.related().referencesOf(Key.of(resource), step), found));
    }

    /** Sums up the reconciliation. A cause counts as applied once all methods have returned with it. */
    Returned conclude(boolean ready) {
        firstCalls.remember();
        List<Step> missing = plan.steps(Role.DESIRED)
                .filter(step -> !scope.permitOf(step).allows(Permit.DELETE))
                .toList();
        if (hold != null) {
            unexplained |= hold.revealsRelease();
            Returned returned = hold.conclude(
                    causes(), inputs(), missing, step -> ready || (isFinal(step) && !plan.dependsOnObservation(step)));
            // The change is judged when the calls return, and may turn out to need no turn.
            if (canJudgeAgain() || awaitedCalls.stream().anyMatch(firstCalls::isRunning)) {
                return new Returned(returned.applied(), null, false);
            }
            if (forecast != null) {
                memo.disruptive = forecast.verdict() == Verdict.DISRUPTIVE ? returned.held() : null;
            }
            return returned;
        }
        boolean exhaustive = missing.isEmpty();
        boolean unaffected = !hasChangedCauses();
        Inputs delivered = exhaustive ? inputs() : recorded;
        if (!exhaustive && unaffected && inputs.generation() != recorded.generation()) {
            delivered = recorded.withSpecOf(inputs).completedWith(inputs.related());
        } else if (!exhaustive && !unaffected && release.equals(recorded.release()) && causes().isEmpty()) {
            // A change of its own reference must not become a cause when another resource starts to share that.
            delivered = inputs.completedWith(recorded.related());
        }
        Applied applied = written.recordIn(state.applied(), exhaustive);
        boolean withdrawn = state.waiting() != null && heldWithThisRelease().isEmpty();
        boolean conclusive =
                exhaustive || forecast != null || (unaffected && (withdrawn || unreadReferences.isEmpty()));
        return new Returned(applied.with(delivered, progressOf(delivered, exhaustive, ready)), null, conclusive);
    }

    private Progress progressOf(Inputs delivered, boolean exhaustive, boolean ready) {
        Progress before = state.applied().progress();
        boolean isEdit = delivered.generation() != recorded.generation();
        boolean begins =
                isEdit || recorded.changedIn(delivered.related()).findAny().isPresent() || (exhaustive && isRollback());
        // An edit may take several steps, between which the system is observed.
        boolean observes = !ready && (isEdit || before instanceof Unfinished);
        Set<String> finished =
                new TreeSet<>(!begins && before instanceof Unfinished(Set<String> methods) ? methods : Set.of());
        plan.steps(Role.DESIRED)
                .filter(step -> isFinal(step) && !(observes && plan.dependsOnObservation(step)))
                .forEach(step -> finished.add(step.name()));
        boolean done = ready || plan.steps(Role.DESIRED).map(Step::name).allMatch(finished::contains);
        if (!done && (before instanceof Unfinished || (begins && causes().isEmpty()))) {
            return new Unfinished(finished);
        }
        return exhaustive || (done && (begins || before instanceof Unfinished))
                ? new Finished(written.revision())
                : before;
    }

    /**
     * The last known value of an input may precede the edit. A StatefulSet stores its template, but only this release can
     * finish updating the members that a method returns.
     */
    private boolean isFinal(Step step) {
        return scope.permitOf(step).allows(Permit.DELETE)
                && Stream.concat(rollouts.inputsOf(step), Stream.of(step).filter(own -> !plan.guardsPodsOf(own)))
                        .noneMatch(each -> switch (scope.resultOf(each.name())) {
                            case StepResult.Objects result -> result.procedure() != null;
                            case StepResult.Unknown ignored -> true;
                            case null, default -> false;
                        });
    }
}

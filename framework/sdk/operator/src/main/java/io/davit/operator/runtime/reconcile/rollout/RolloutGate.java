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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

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
    private final UnexplainedRestarts restarts;
    private final Set<String> admittedMethods = new TreeSet<>();
    private final Set<String> admittedObjects = new HashSet<>();
    private final List<Step> unreadReferences;
    private final boolean edited;
    private Inputs inputs;
    private boolean unexplained;
    private boolean appliesEdit;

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
        Set<Step> feeding = plan.steps(Role.DESIRED).flatMap(rollouts::inputsOf).collect(Collectors.toSet());
        // If an object changes between two references to it, the earlier version is recorded, so that the change still
        // counts.
        this.unreadReferences =
                plan.steps(Role.RELATED).filter(feeding::contains).collect(Collectors.toCollection(ArrayList::new));
        Inputs current = Inputs.of(rollouts.api(), release, resource);
        this.edited = current.isEditOf(recorded);
        this.inputs = scope.hasCurrentSpec() ? current : current.withSpecOf(recorded);
        this.restarts = new UnexplainedRestarts(rollouts, resource, scope, state, inputs.isEditOf(recorded));
    }

    List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        Step step = arguments.step();
        // A forecast lacks the results of external calls, so each method that can restart pods needs its own.
        boolean unjudged =
                step.canDisrupt() || (!hasCompleteForecast() && !(state.waiting() == null && mayBeFailover(step)));
        if (hold == null && unjudged && differs(step, result)) {
            Supplier<Forecast> next = SingletonSupplier.of(this::newForecast)::obtain;
            anticipateCauses(next);
            if (!causes().isEmpty() || !restarts.isExplained(step) || restarts.occurInOtherWorkloads(next)) {
                decide(arguments, next);
            }
        }
        if (hold != null) {
            List<DesiredObject<?>> admitted = hold.admit(arguments, result);
            appliesEdit = appliesEdit || (inputs.isEditOf(recorded) && hold.hasChangedObjects());
            return admitted;
        }
        appliesEdit = appliesEdit || (inputs.isEditOf(recorded) && differs(step, result));
        // If a guess were recorded, the same result would not be judged once it is certain.
        if (arguments.permit().allows(Permit.DELETE) || !step.canDisrupt() || restarts.isExplained(step)) {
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
            decide(null, this::newForecast);
        }
        return hold == null ? object -> false : hold::retains;
    }

    Optional<Hold> hold() {
        return Optional.ofNullable(hold);
    }

    /** Returns whether a result that has been admitted changes an object for a spec that is not recorded yet. */
    boolean appliesEdit() {
        return appliesEdit;
    }

    boolean isEdited() {
        return edited;
    }

    /** A method that is called after an incomplete forecast may have the results that were lacking. */
    private boolean hasCompleteForecast() {
        return forecast != null && forecast.complete();
    }

    /** The release does not change the objects of a method whose result this process has applied. */
    private boolean mayBeFailover(Step step) {
        return plan.actsOnObservation(step) && memo.admittedMethods.contains(step.name());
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
        boolean pending = release.equals(recorded.release()) ? unexplained || waits : !state.isRollbackTo(release);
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

    /** A reference for which the resource waits may be resolved only after other methods have returned. */
    private void anticipateCauses(Supplier<Forecast> next) {
        if (state.waiting() != null && causes().isEmpty()) {
            Map<String, String> awaited = new HashMap<>();
            unreadReferences.forEach(step ->
                    rollouts.referencesOf(resource, step, next.get().scope()).ifPresent(awaited::putAll));
            awaited.keySet().removeIf(reference -> !waitsFor(reference));
            inputs = inputs.completedWith(awaited);
        }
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
    private void decide(@Nullable Arguments current, Supplier<Forecast> next) {
        boolean caused = !causes().isEmpty();
        Map<String, Fingerprint> unchanged = Map.of();
        if (!caused || memo.disruptive == null || !heldWithThisRelease().equals(Optional.of(memo.disruptive))) {
            Forecast found = next.get();
            forecast = found;
            boolean restartsUnexplained = current != null && restarts.occurIn(found, current);
            List<Step> lacking =
                    !caused && !restartsUnexplained && current != null && restarts.mayBeUnnamedRelease(current)
                            ? firstCalls.findLacking(found)
                            : List.of();
            boolean passes = caused || current == null
                    ? found.verdict() == Verdict.HARMLESS
                    : !restartsUnexplained && lacking.isEmpty();
            if (passes || found.revision().equals(state.previous().revision())) {
                return;
            }
            awaitedCalls = lacking;
            unchanged = found.unchanged();
            // A turn for a reference would deliver an unnamed release too, and be blamed for its failure.
            unexplained = !caused || restartsUnexplained;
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
        Predicate<Step> explained = step -> restarts.isExplainedDespite(before, step);
        hold = new Hold(rollouts, resource, state.applied(), unchanged, written, changes, explained);
    }

    private Forecast newForecast() {
        return rollouts.forecaster()
                .forecast(resource, scope, written, state.applied().objects());
    }

    /** Returns whether a result that the forecast has lacked has arrived later in this reconciliation. */
    boolean canJudgeAgain() {
        return awaitedCalls.stream().anyMatch(firstCalls::hasReturned);
    }

    /** Returns the inputs with the references that have been resolved so far. */
    Inputs inputs() {
        for (Step step : List.copyOf(unreadReferences)) {
            rollouts.referencesOf(resource, step, scope).ifPresent(digests -> {
                unreadReferences.remove(step);
                inputs = inputs.completedWith(digests);
            });
        }
        return inputs;
    }

    /** Sums up the reconciliation. A cause counts as applied once all methods have returned with it. */
    Returned conclude(boolean ready) {
        Returned returned = summarize(ready);
        return appliesEdit && inputs.isEditOf(returned.applied().inputs())
                ? new Returned(returned.applied().withoutSpec(), returned.held(), returned.conclusive())
                : returned;
    }

    private Returned summarize(boolean ready) {
        firstCalls.remember();
        List<Step> missing = plan.steps(Role.DESIRED)
                .filter(step -> !scope.permitOf(step).allows(Permit.DELETE))
                .toList();
        if (hold != null) {
            unexplained |= hold.revealsRelease();
            Returned returned = hold.conclude(causes(), inputs(), missing, step -> isComplete(step, ready, true));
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
        if (!exhaustive && unaffected) {
            Inputs withSpec = inputs.generation() == recorded.generation() ? recorded : recorded.withSpecOf(inputs);
            delivered = withSpec.completedWith(inputs.related());
        } else if (!exhaustive && release.equals(recorded.release()) && causes().isEmpty()) {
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
        boolean begins = isEdit
                || recorded.changedIn(delivered.related()).findAny().isPresent()
                || (exhaustive && state.isRollbackTo(release));
        // An edit may take several steps, between which the system is observed.
        boolean observes = isEdit || before instanceof Unfinished;
        Set<String> finished =
                new TreeSet<>(!begins && before instanceof Unfinished(Set<String> methods) ? methods : Set.of());
        plan.steps(Role.DESIRED)
                .filter(step -> isComplete(step, ready, observes))
                .forEach(step -> finished.add(step.name()));
        boolean done = plan.steps(Role.DESIRED).map(Step::name).allMatch(finished::contains);
        if (!done && (before instanceof Unfinished || (begins && causes().isEmpty()))) {
            return new Unfinished(finished);
        }
        return exhaustive || (done && (begins || before instanceof Unfinished))
                ? new Finished(written.revision())
                : before;
    }

    /**
     * Returns whether a method's result has reached all of its objects. A guess has not, even if the resource is ready with it.
     *
     * @param observes whether a result that depends on an observation may still change
     */
    private boolean isComplete(Step step, boolean ready, boolean observes) {
        return scope.permitOf(step).allows(Permit.DELETE)
                && (ready || (isFinal(step) && !(observes && plan.dependsOnObservation(step))));
    }

    /**
     * The last known value of an input may precede the edit. A StatefulSet stores its template, but only this release can
     * finish updating the members that a method returns.
     */
    private boolean isFinal(Step step) {
        return Stream.concat(rollouts.inputsOf(step), Stream.of(step).filter(own -> !plan.guardsPodsOf(own)))
                .noneMatch(each -> switch (scope.resultOf(each.name())) {
                    case StepResult.Objects result -> result.procedure() != null;
                    case StepResult.Unknown ignored -> true;
                    case null, default -> false;
                });
    }
}

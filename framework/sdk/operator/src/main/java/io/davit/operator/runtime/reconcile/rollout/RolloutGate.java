package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Forecast;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Verdict;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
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
 * since its objects were applied, and a forecast does not show that the update is harmless.
 */
final class RolloutGate {

    private final Rollouts rollouts;
    private final Rollouts.Parts parts;
    private final OperatorPlan plan;
    private final HasMetadata resource;
    private final StepScope scope;
    private final RolloutState state;
    private final Inputs recorded;
    private final Rollouts.Memo memo;
    private final ObjectDigests written;
    private final Set<String> admittedMethods = new TreeSet<>();
    private final List<Step> unreadReferences;
    private Inputs inputs;

    private @Nullable Forecast forecast;
    private @Nullable Hold hold;

    RolloutGate(Rollouts rollouts, HasMetadata resource, StepScope scope, RolloutState state) {
        this.rollouts = rollouts;
        this.parts = rollouts.parts();
        this.plan = rollouts.plan();
        this.resource = resource;
        this.scope = scope;
        this.state = state;
        this.recorded = state.applied().inputs();
        this.memo = rollouts.memoOf(resource);
        this.written = new ObjectDigests(parts.api());
        this.unreadReferences = new ArrayList<>(rollouts.referencesOfObjects());
        Inputs current = Inputs.of(parts.api(), rollouts.release(), resource);
        this.inputs = scope.hasCurrentSpec() ? current : current.withSpecOf(recorded);
    }

    List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        Step step = arguments.step();
        if (hold == null && forecast == null && !(state.waiting() == null && mayBeFailover(step))) {
            boolean unexplained = arguments.permit().allows(Permit.DELETE)
                    && !state.applied().revision().isEmpty()
                    && isFirstCallWith(recorded, step);
            if ((unexplained || changedCauses().findAny().isPresent()) && differs(step, result)) {
                memo.releaseSeen |= unexplained;
                decide();
                memo.releaseSeen &= hold != null;
            }
        }
        if (hold != null) {
            List<DesiredObject<?>> admitted = hold.admit(arguments, result);
            memo.returnedMethods.add(step.name());
            return admitted;
        }
        memo.returnedMethods.add(step.name());
        result.forEach(written::add);
        admittedMethods.add(step.name());
        memo.admittedMethods.add(step.name());
        return result;
    }

    /** @param undesired finds whether there is anything to prune */
    Predicate<HasMetadata> retention(BooleanSupplier undesired) {
        if (hold == null && forecast == null && changedCauses().findAny().isPresent() && undesired.getAsBoolean()) {
            decide();
        }
        return hold == null ? object -> false : hold::retains;
    }

    Optional<Hold> hold() {
        return Optional.ofNullable(hold);
    }

    /** The release does not change the objects of a method whose result this process has applied. */
    private boolean mayBeFailover(Step step) {
        return plan.actsOnObservation(step) && memo.admittedMethods.contains(step.name());
    }

    /** Another result then proves a release, also one that the ID misses because the method reads its settings itself. */
    private boolean isFirstCallWith(Inputs earlier, Step step) {
        return !memo.returnedMethods.contains(step.name())
                && !inputs().isEditOf(recorded)
                && !inputs().hasChangedSince(earlier, name -> true)
                && written.recordIn(state.applied(), false).equals(state.applied())
                && !plan.actsOnObservation(step)
                && step.inputs().stream()
                        .noneMatch(each -> each instanceof Input.Time || each instanceof Input.Previous);
    }

    private boolean differs(Step step, List<DesiredObject<?>> result) {
        Set<String> names = result.stream().map(ObjectDigests::nameOf).collect(Collectors.toSet());
        return result.stream()
                        .anyMatch(each -> !each.isPreviousResult()
                                && !written.compute(each)
                                        .equals(state.applied().objects().get(ObjectDigests.nameOf(each))))
                || parts.dependents().listDependents(resource, step).stream()
                        .anyMatch(live -> !names.contains(ObjectDigests.nameOf(live)));
    }

    /** Includes the references that no other resource has. */
    private Stream<String> changedCauses() {
        String release = inputs.release();
        boolean pending = release.equals(recorded.release())
                ? memo.releaseSeen
                        || (waitsFor(RolloutState.RELEASE)
                                && heldWithThisRelease().isPresent())
                : !release.equals(state.previous().release());
        return Stream.concat(
                        pending ? Stream.of(RolloutState.RELEASE) : Stream.empty(),
                        inputs().referencesChangedSince(recorded))
                .filter(cause -> !state.turns().containsKey(cause));
    }

    private Set<String> causes() {
        return changedCauses()
                .filter(cause -> cause.equals(RolloutState.RELEASE)
                        || waitsFor(cause)
                        || parts.coordinator().isShared(cause, Key.of(resource)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean waitsFor(String cause) {
        return state.waiting() instanceof Wait wait && wait.held().causes().contains(cause);
    }

    private Optional<Held> heldWithThisRelease() {
        return Optional.ofNullable(state.waiting())
                .map(Wait::held)
                .filter(held -> held.inputs().release().equals(inputs.release()));
    }

    private void decide() {
        if (causes().isEmpty()) {
            return;
        }
        Map<String, String> unchanged = Map.of();
        if (heldWithThisRelease().filter(held -> held.equals(memo.disruptive)).isEmpty()) {
            forecast = parts.forecaster()
                    .forecast(resource, scope, written, state.applied().objects());
            if (forecast.verdict() == Verdict.HARMLESS
                    || forecast.revision().equals(state.previous().revision())) {
                return;
            }
            unchanged = forecast.unchanged();
        }
        plan.steps().stream().filter(this::mayBeFailover).map(Step::name).forEach(admittedMethods::add);
        Held before = heldWithThisRelease()
                .orElseGet(() -> new Held(
                        Set.of(),
                        inputs(),
                        admittedMethods,
                        Map.of(),
                        false,
                        state.waiting() instanceof Wait wait ? wait.held().need() : Need.NONE));
        hold = new Hold(
                rollouts,
                resource,
                state.applied(),
                unchanged,
                written,
                new HeldChanges(plan, before, this::inputs, step -> isFirstCallWith(before.inputs(), step)));
    }

    /** Returns the inputs with the references that have been resolved so far. */
    Inputs inputs() {
        for (Step step : List.copyOf(unreadReferences)) {
            List<? extends HasMetadata> objects = switch (scope.resultOf(step.name())) {
                case StepResult.Objects found -> found.objects();
                case StepResult.Absent absent -> absent.others();
                case null, default -> null;
            };
            if (objects != null) {
                unreadReferences.remove(step);
                inputs = inputs.completedWith(
                        Inputs.digestsOf(parts.api(), parts.related().referencesOf(Key.of(resource), step), objects));
            }
        }
        return inputs;
    }

    /** Sums up the reconciliation. A cause counts as applied once all methods have returned with it. */
    Returned conclude() {
        boolean exhaustive =
                plan.steps(Role.DESIRED).allMatch(step -> scope.permitOf(step).allows(Permit.DELETE));
        if (hold != null) {
            Returned returned = hold.conclude(causes(), inputs(), exhaustive);
            if (forecast != null) {
                memo.disruptive = forecast.verdict() == Verdict.DISRUPTIVE ? returned.held() : null;
            }
            return returned;
        }
        Applied applied = written.recordIn(state.applied(), exhaustive);
        if (exhaustive) {
            boolean unfinished = !applied.revision().equals(state.applied().revision())
                    && plan.steps().stream().anyMatch(this::hasMembersToUpdate);
            return new Returned((unfinished ? applied.unfinished() : applied).withInputs(inputs()), null, true);
        }
        boolean unaffected = changedCauses().findAny().isEmpty();
        if (unaffected && inputs.generation() != recorded.generation()) {
            applied = new Applied(
                    recorded.withSpecOf(inputs).completedWith(inputs.related()),
                    applied.objects(),
                    applied.replicas(),
                    "");
        }
        return new Returned(applied, null, forecast != null || (unaffected && unreadReferences.isEmpty()));
    }

    /** A StatefulSet stores its template, but only this release can finish updating the members that a method returns. */
    private boolean hasMembersToUpdate(Step step) {
        return !plan.guardsPodsOf(step)
                && scope.resultOf(step.name()) instanceof StepResult.Objects result
                && result.procedure() != null;
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.dependent.UpdateGate;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Forecast;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Verdict;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Decision;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Health;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides in one reconciliation which of the returned objects are applied. An object with the recorded digest always is,
 * because that is a repair. At the first one with another digest, a forecast decides for all of them.
 */
final class RolloutGate implements UpdateGate {

    private final Rollouts rollouts;
    private final Rollouts.Parts parts;
    private final OperatorPlan plan;
    private final HasMetadata resource;
    private final StepScope scope;
    private final RolloutState state;
    private final @Nullable LastPass last;
    private final boolean open;
    private final ObjectDigests returned;
    private final Map<String, String> recorded;

    /** Null until a change has been found. */
    private @Nullable Decision decision;

    private @Nullable Hold hold;
    private boolean knownToDisrupt;
    private boolean holdsDecisionOnSystem;

    /** @param open whether nothing waits, because the resource was edited or has its turn */
    RolloutGate(
            Rollouts rollouts,
            HasMetadata resource,
            StepScope scope,
            RolloutState state,
            @Nullable LastPass last,
            boolean open) {
        this.rollouts = rollouts;
        this.parts = rollouts.parts();
        this.plan = rollouts.plan();
        this.resource = resource;
        this.scope = scope;
        this.state = state;
        this.last = last;
        this.open = open;
        this.returned = new ObjectDigests(parts.api());
        this.recorded = new HashMap<>(state.digests());
    }

    @Override
    public List<DesiredObject<?>> admit(Step step, List<DesiredObject<?>> result) {
        result.forEach(returned::add);
        if (open) {
            return result;
        }
        if (decision == null
                && (removesMembers(step, result) || result.stream().anyMatch(each -> !passes(step, each)))) {
            decide();
        }
        if (!(hold instanceof Hold active)) {
            result.stream().filter(each -> passes(step, each)).forEach(this::record);
            return result;
        }
        return active.apply(step, result, each -> isHeld(step, each, active));
    }

    /** @param undesired finds whether there is anything to prune */
    boolean permitsPruning(BooleanSupplier undesired) {
        if (!open && decision == null && undesired.getAsBoolean() && !isAskedFor()) {
            decide();
        }
        return hold == null;
    }

    StepResult adjust(Step step, StepResult result) {
        return hold == null ? result : hold.adjust(step, result);
    }

    private boolean removesMembers(Step step, List<DesiredObject<?>> result) {
        if (!plan.isGuarded(step)) {
            return false;
        }
        Set<Key> desired = result.stream().map(DesiredObject::key).collect(Collectors.toSet());
        return parts.dependents().listDependents(resource, step).stream()
                        .anyMatch(live -> !desired.contains(Key.of(live)))
                && !isAskedFor();
    }

    private boolean isAskedFor() {
        return state.phase() == Phase.SETTLED && changesSinceReady().owner();
    }

    /** Returns whether an object is applied whatever else waits, because a release has no part in its change. */
    private boolean passes(Step step, DesiredObject<?> desired) {
        String name = ObjectDigests.nameOf(desired);
        if (desired.isPreviousResult() || returned.get(name).equals(recorded.get(name))) {
            return true;
        }
        // A Service that follows a failover cannot be told from one that a release has changed, and must not wait.
        if (plan.actsOnObservation(step)
                && !(desired.object() instanceof ConfigMap || desired.object() instanceof Secret)) {
            return true;
        }
        return isUntouchedByRelease(name) && changesSinceReady().concern(plan, step);
    }

    /** A new object may be missing from the last pass only because its method could not be called yet. */
    private boolean isUntouchedByRelease(String name) {
        return last != null
                && Objects.equals(last.digests().get(name), recorded.get(name))
                && (recorded.containsKey(name) || (last.hasBeenReady() && state.phase() == Phase.SETTLED));
    }

    private void decide() {
        if (Request.of(resource) == Request.NOW) {
            decision = Decision.UNPACED;
            return;
        }
        knownToDisrupt = last != null && last.knownToDisrupt();
        Forecast forecast = knownToDisrupt ? null : parts.forecaster().forecast(resource, scope, returned);
        if (forecast != null && forecast.verdict() == Verdict.HARMLESS) {
            decision = Decision.APPLIED;
        } else if (forecast != null && forecast.digests().revision().equals(state.previousRevision())) {
            decision = Decision.UNPACED; // a rollback
        } else {
            decision = Decision.HELD;
            hold = new Hold(plan, parts.dependents(), resource);
            if (forecast != null) {
                knownToDisrupt = forecast.verdict() == Verdict.DISRUPTIVE;
                recordLiveObjects(hold, forecast);
            }
        }
    }

    /** Completes a record that is missing, as when pacing was turned on together with a new release. */
    private void recordLiveObjects(Hold active, Forecast forecast) {
        active.liveNames().forEach(name -> recorded.putIfAbsent(name, ""));
        forecast.unchanged().stream()
                .filter(name -> "".equals(recorded.get(name)))
                .forEach(name -> recorded.put(name, forecast.digests().get(name)));
    }

    private boolean isHeld(Step step, DesiredObject<?> desired, Hold active) {
        String name = ObjectDigests.nameOf(desired);
        boolean repair = active.isMissing(desired) && recorded.containsKey(name);
        boolean harmless =
                !active.affectsPods(desired) && (repair || (active.isMissing(desired) && Hold.isInert(desired)));
        if (harmless || passes(step, desired)) {
            record(desired);
            return false;
        }
        // What the pods need exists only as the new release returns it, so they must get all of that.
        if (repair || followsOwnChange(step, name)) {
            decision = Decision.UNPACED;
        }
        holdsDecisionOnSystem |= plan.actsOnObservation(step);
        return true;
    }

    private boolean followsOwnChange(Step step, String name) {
        return last != null
                && !last.digests().getOrDefault(name, returned.get(name)).equals(returned.get(name))
                && inputs().since(last.inputs(), OwnInputs.Changes.NONE).concern(plan, step);
    }

    private void record(DesiredObject<?> desired) {
        String name = ObjectDigests.nameOf(desired);
        recorded.put(name, returned.get(name));
    }

    private OwnInputs inputs() {
        return rollouts.inputs().read(resource, scope);
    }

    private OwnInputs.Changes changesSinceReady() {
        return last == null ? OwnInputs.Changes.NONE : inputs().since(last.inputs(), last.changes());
    }

    /** Sums up the reconciliation. */
    Returned conclude(Health health) {
        if (open && health != Health.READY) {
            return new Returned(Decision.APPLIED, recorded, Optional.empty());
        }
        if (hold instanceof Hold active) {
            // The operator may have been down when the failover became necessary.
            boolean failover = holdsDecisionOnSystem && last == null && health == Health.NOT_READY;
            Set<String> returnedNames = returned.asMap().keySet();
            boolean repair = active.blocksMethods()
                    && recorded.keySet().stream()
                            .anyMatch(name -> !active.liveNames().contains(name) && !returnedNames.contains(name));
            return new Returned(
                    failover || repair ? Decision.UNPACED : Objects.requireNonNull(decision),
                    recorded,
                    Optional.empty());
        }
        Decision result = Objects.requireNonNullElse(decision, Decision.APPLIED);
        if (haveAllMethodsReturned()) {
            return new Returned(result, returned.asMap(), Optional.of(returned.revision()));
        }
        if (health == Health.READY) {
            recorded.putAll(returned.asMap());
        }
        return new Returned(result, recorded, Optional.empty());
    }

    private boolean haveAllMethodsReturned() {
        return plan.steps(Role.DESIRED).allMatch(step -> scope.permitOf(step).allows(Permit.DELETE));
    }

    /**
     * Returns empty if the next reconciliation needs none, because nothing will wait in it either.
     *
     * @param stored the resource after the operator's writes, to which an admission webhook may have added something
     */
    Optional<LastPass> toLastPass(HasMetadata stored, Health health) {
        if (open && health != Health.READY) {
            return Optional.empty();
        }
        OwnInputs inputs = rollouts.inputs().read(stored, scope);
        Map<String, String> digests =
                new HashMap<>(last == null || haveAllMethodsReturned() ? Map.of() : last.digests());
        digests.putAll(returned.asMap());
        boolean ready = health == Health.READY;
        return Optional.of(new LastPass(
                stored.getMetadata().getUid(),
                Map.copyOf(digests),
                inputs.after(last == null ? inputs : last.inputs()),
                ready ? OwnInputs.Changes.NONE : changesSinceReady(),
                knownToDisrupt && (last == null || !last.knownToDisrupt() || digests.equals(last.digests())),
                ready || (last != null && last.hasBeenReady())));
    }
}

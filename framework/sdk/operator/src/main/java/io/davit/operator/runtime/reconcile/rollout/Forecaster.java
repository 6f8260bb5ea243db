package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.ApplyForecast;
import io.davit.operator.runtime.apply.ApplyForecast.Effect;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.disruption.GuardedObjects;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds out whether updating a resource would restart pods or recreate an object. It must know that before the first
 * write, because a ConfigMap is applied before the method of its workload is called. So it calls the remaining methods
 * with the results of dry runs. It calls none that has side effects.
 *
 * @param valueSteps runs {@code @Related}, {@code @Derived} and {@code partial} methods without writing
 */
public record Forecaster(
        OperatorPlan plan,
        ArgumentResolver resolver,
        Function<StepScope, ArgumentResolver.Body> valueSteps,
        Observer observer,
        ChangePlanner planner,
        GuardedObjects guarded,
        Pruner pruner) {

    private static final Set<Role> VALUE_ROLES = Set.of(Role.RELATED, Role.DERIVED, Role.PARTIAL);

    /** In increasing order of consequence. */
    enum Verdict {
        HARMLESS,
        /** Something would change, and a method or a dry run has failed. */
        UNKNOWN,
        DISRUPTIVE
    }

    /**
     * @param complete whether all workloads could be computed
     * @param restarting the calls whose result has changed so that pods would restart
     * @param scope the results that the methods would have
     * @param unchanged the digests of the objects that are as desired, by name
     */
    record Forecast(
            Verdict verdict,
            boolean complete,
            List<Arguments> restarting,
            StepScope scope,
            String revision,
            Map<String, Fingerprint> unchanged) {}

    /**
     * @param returned what the methods have returned so far in this reconciliation
     * @param applied the digests of the objects that the resource has received
     */
    Forecast forecast(HasMetadata owner, StepScope scope, ObjectDigests returned, Map<String, Fingerprint> applied) {
        return new Run(owner, scope, returned.copy(), applied).run();
    }

    ApplyForecast dryRun(Step step, DesiredObject<?> desired) {
        return plan.isGuarded(step)
                ? guarded.forecast(step, desired)
                : planner.applier().forecast(desired);
    }

    /** A dry run that has failed may have done so by chance. */
    static boolean mayRestart(Step step, ApplyForecast forecast) {
        return forecast.effect() == Effect.DISRUPTS || (forecast.effect() == Effect.REJECTED && step.canDisrupt());
    }

    static boolean runsServers(HasMetadata object) {
        return isServerKind(object.getClass());
    }

    static boolean isServerKind(Class<?> kind) {
        return Step.isWorkload(kind) && kind != Job.class;
    }

    private final class Run {
        private final HasMetadata owner;
        private final StepScope planned;
        /** Observations are made with the objects that exist. */
        private final StepScope live;

        private final ObjectDigests digests;
        private final Map<String, Fingerprint> applied;
        private final Map<String, Fingerprint> unchanged = new HashMap<>();
        private final Set<Effect> effects = EnumSet.noneOf(Effect.class);
        private final DesiredRound round = DesiredRound.ungated();
        private final List<Arguments> restarting = new ArrayList<>();
        private boolean workloadUnknown;

        Run(HasMetadata owner, StepScope scope, ObjectDigests digests, Map<String, Fingerprint> applied) {
            this.owner = owner;
            this.planned = scope.copy();
            this.live = scope.copy();
            this.digests = digests;
            this.applied = applied;
        }

        Forecast run() {
            Observations observations = observer.begin(live);
            MethodWalk.ofAll(plan).run(planned, step -> visit(step, observations));
            Verdict verdict = verdict(pruner.undesired(owner, planned));
            return new Forecast(verdict, !workloadUnknown, restarting, planned, digests.revision(), unchanged);
        }

        private Optional<StepOutcome> visit(Step step, Observations observations) {
            StepResult actual = planned.resultOf(step.name());
            if (step.role() == Role.DESIRED && !(actual instanceof StepResult.Objects)) {
                StepOutcome outcome = resolver.withArguments(step, planned, Gates.WAIVED, this::call);
                workloadUnknown |=
                        step.canDisrupt() && !outcome.result().permit().allows(Permit.DELETE);
                return Optional.of(outcome);
            }
            if (actual == null && VALUE_ROLES.contains(step.role())) {
                // The workloads are computed without the fields that a partial method would change.
                workloadUnknown |= step.role() == Role.PARTIAL && feedsWorkload(step);
                StepOutcome outcome = resolver.withArguments(step, planned, Gates.WAIVED, valueSteps.apply(planned));
                live.put(step, outcome.result());
            } else if (actual == null && step.role() == Role.OBSERVED && feedsWorkload(step)) {
                observations.observe(step);
            }
            return Optional.ofNullable(live.resultOf(step.name())).map(StepOutcome::of);
        }

        private Verdict verdict(List<HasMetadata> undesired) {
            if (effects.contains(Effect.DISRUPTS) || undesired.stream().anyMatch(Forecaster::runsServers)) {
                return Verdict.DISRUPTIVE;
            }
            boolean changes = effects.contains(Effect.CHANGES) || !undesired.isEmpty();
            return effects.contains(Effect.REJECTED) || (changes && workloadUnknown)
                    ? Verdict.UNKNOWN
                    : Verdict.HARMLESS;
        }

        private StepOutcome call(Arguments arguments) throws Exception {
            Step step = arguments.step();
            List<HasMetadata> objects = new ArrayList<>();
            boolean restarts = false;
            for (DesiredObject<?> desired : planner.call(arguments, planned, owner, round)) {
                if (planner.optionalKinds().isMissing(desired.object())) {
                    continue;
                }
                ApplyForecast forecast = dryRun(step, desired);
                String name = ObjectDigests.nameOf(desired);
                digests.add(desired);
                boolean lost = changesLostWorkload(desired);
                effects.add(lost ? Effect.DISRUPTS : forecast.effect());
                // A lost member may need other arguments to join the running system again.
                restarts |= lost
                        ? !plan.dependsOnObservation(step) && applied.get(name) instanceof Fingerprint.Hash
                        : mayRestart(step, forecast)
                                && !digests.compute(desired).equals(applied.get(name));
                if (forecast.effect() == Effect.NONE) {
                    unchanged.put(name, digests.compute(desired));
                }
                objects.add(forecast.object());
            }
            if (restarts || (arguments.permit().allows(Permit.COMPARE) && removesWorkload(step))) {
                restarting.add(arguments);
            }
            return StepOutcome.of(new StepResult.Objects(objects, arguments.permit()));
        }

        private boolean removesWorkload(Step step) {
            return planner.caches().listDependents(owner, step).stream()
                    .filter(object -> runsServers(object) && !object.isMarkedForDeletion())
                    .map(ObjectDigests::nameOf)
                    .anyMatch(name -> applied.containsKey(name) && !digests.contains(name));
        }

        /** To create it again would restart nothing, but its pods would have the update. */
        private boolean changesLostWorkload(DesiredObject<?> desired) {
            return runsServers(desired.object())
                    && desired.cache()
                            .get(desired.key())
                            .filter(object -> !object.isMarkedForDeletion())
                            .isEmpty()
                    && applied.get(ObjectDigests.nameOf(desired)) instanceof Fingerprint digest
                    && !digest.equals(digests.compute(desired));
        }

        private boolean feedsWorkload(Step source) {
            return plan.steps().stream()
                    .filter(step -> step.inputStepNames().anyMatch(source.name()::equals))
                    .anyMatch(step -> step.canDisrupt() || feedsWorkload(step));
        }
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.ApplyForecast;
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

/**
 * Finds out whether updating a resource would restart pods or recreate an object. It must know that before the first
 * write, because a ConfigMap is applied before the method of its workload is called. So it calls the remaining methods
 * with the results of dry runs. It calls none that has side effects.
 */
public record Forecaster(
        OperatorPlan plan,
        ArgumentResolver resolver,
        ValueSteps valueSteps,
        Observer observer,
        ChangePlanner planner,
        GuardedObjects guarded,
        Pruner pruner) {

    /** Runs {@code @Related} and {@code @Derived} methods. */
    @FunctionalInterface
    public interface ValueSteps {
        StepOutcome run(Arguments arguments, StepScope scope) throws Exception;
    }

    /** In increasing order of consequence. */
    enum Verdict {
        HARMLESS,
        /** Something would change, and a method or a dry run has failed. */
        UNKNOWN,
        DISRUPTIVE
    }

    /** @param unchanged the digests of the objects that are as desired, by name */
    record Forecast(Verdict verdict, String revision, Map<String, String> unchanged) {}

    /**
     * @param returned what the methods have returned so far in this reconciliation
     * @param applied the digests of the objects that the resource has received
     */
    Forecast forecast(HasMetadata owner, StepScope scope, ObjectDigests returned, Map<String, String> applied) {
        return new Run(owner, scope, returned.copy(), applied).run();
    }

    private final class Run {
        private final HasMetadata owner;
        private final StepScope planned;
        /** Observations are made with the objects that exist. */
        private final StepScope live;

        private final ObjectDigests digests;
        private final Map<String, String> applied;
        private final Map<String, String> unchanged = new HashMap<>();
        private final Set<ApplyForecast.Effect> effects = EnumSet.noneOf(ApplyForecast.Effect.class);
        private final DesiredRound round = DesiredRound.ungated();
        private boolean workloadUnknown;

        Run(HasMetadata owner, StepScope scope, ObjectDigests digests, Map<String, String> applied) {
            this.owner = owner;
            this.planned = scope.copy();
            this.live = scope.copy();
            this.digests = digests;
            this.applied = applied;
        }

        Forecast run() {
            Observations observations = observer.begin(live);
            MethodWalk.ofAll(plan).run(planned, step -> visit(step, observations));
            return new Forecast(verdict(pruner.undesired(owner, planned)), digests.revision(), unchanged);
        }

        private Optional<StepOutcome> visit(Step step, Observations observations) {
            StepResult actual = planned.resultOf(step.name());
            if (step.role() == Role.DESIRED && !(actual instanceof StepResult.Objects)) {
                StepOutcome outcome = resolver.withArguments(step, planned, Gates.WAIVED, this::dryRun);
                workloadUnknown |=
                        step.canDisrupt() && !outcome.result().permit().allows(Permit.DELETE);
                return Optional.of(outcome);
            }
            if (actual == null && (step.role() == Role.RELATED || step.role() == Role.DERIVED)) {
                live.put(
                        step,
                        resolver.withArguments(
                                        step, planned, Gates.WAIVED, arguments -> valueSteps.run(arguments, planned))
                                .result());
            } else if (actual == null && step.role() == Role.OBSERVED && feedsWorkload(step)) {
                observations.observe(step);
            }
            return Optional.ofNullable(live.resultOf(step.name())).map(StepOutcome::of);
        }

        private Verdict verdict(List<HasMetadata> undesired) {
            if (effects.contains(ApplyForecast.Effect.DISRUPTS)
                    || undesired.stream().anyMatch(Run::runsServers)) {
                return Verdict.DISRUPTIVE;
            }
            boolean changes = effects.contains(ApplyForecast.Effect.CHANGES) || !undesired.isEmpty();
            return effects.contains(ApplyForecast.Effect.REJECTED) || (changes && workloadUnknown)
                    ? Verdict.UNKNOWN
                    : Verdict.HARMLESS;
        }

        private StepOutcome dryRun(Arguments arguments) throws Exception {
            List<HasMetadata> objects = new ArrayList<>();
            for (DesiredObject<?> desired : planner.call(arguments, planned, owner, round)) {
                if (planner.optionalKinds().isMissing(desired.object())) {
                    continue;
                }
                ApplyForecast forecast = plan.isGuarded(arguments.step())
                        ? guarded.forecast(arguments.step(), desired)
                        : planner.applier().forecast(desired);
                digests.add(desired);
                effects.add(changesLostWorkload(desired) ? ApplyForecast.Effect.DISRUPTS : forecast.effect());
                if (forecast.effect() == ApplyForecast.Effect.NONE) {
                    unchanged.put(ObjectDigests.nameOf(desired), digests.compute(desired));
                }
                objects.add(forecast.object());
            }
            return StepOutcome.of(new StepResult.Objects(objects, arguments.permit()));
        }

        /** To create it again would restart nothing, but its pods would have the update. */
        private boolean changesLostWorkload(DesiredObject<?> desired) {
            return runsServers(desired.object())
                    && desired.cache()
                            .get(desired.key())
                            .filter(object -> !object.isMarkedForDeletion())
                            .isEmpty()
                    && applied.get(ObjectDigests.nameOf(desired)) instanceof String digest
                    && !digest.equals(digests.compute(desired));
        }

        private static boolean runsServers(HasMetadata object) {
            return Step.isWorkload(object.getClass()) && !(object instanceof Job);
        }

        private boolean feedsWorkload(Step source) {
            return plan.steps().stream()
                    .filter(step -> step.inputStepNames().anyMatch(source.name()::equals))
                    .anyMatch(step -> step.canDisrupt() || feedsWorkload(step));
        }
    }
}

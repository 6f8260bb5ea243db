package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Forecast;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Set;

/**
 * Follows the first calls of a process to the external methods of one resource. A result that is not stored is lost with a
 * restart, so a forecast cannot compute the workloads that depend on it, also through an observation, until its method
 * has returned again.
 */
record FirstCalls(Rollouts rollouts, HasMetadata resource, StepScope scope) {

    /** Returns the methods without whose results the forecast could not compute an existing workload. */
    List<Step> findLacking(Forecast forecast) {
        return rollouts.plan()
                .steps(Role.DESIRED)
                .filter(Step::canDisrupt)
                .filter(step -> !forecast.scope().permitOf(step).allows(Permit.COMPARE))
                .filter(step ->
                        !rollouts.dependents().listDependents(resource, step).isEmpty())
                .flatMap(step -> MethodWalk.ofInputs(rollouts.plan(), step, any -> true).steps().stream())
                .filter(input -> input.role() == Role.EXTERNAL && !hasReturned(input))
                .toList();
    }

    boolean hasReturned(Step method) {
        return returned().contains(method.name()) || scope.resultOf(method.name()) instanceof StepResult.Present;
    }

    boolean isRunning(Step method) {
        return scope.resultOf(method.name()) instanceof StepResult.InProgress;
    }

    /** Remembers the methods that have returned in this reconciliation. */
    void remember() {
        rollouts.plan()
                .steps(Role.EXTERNAL)
                .filter(this::hasReturned)
                .map(Step::name)
                .forEach(returned()::add);
    }

    private Set<String> returned() {
        return rollouts.memoOf(resource).returnedCalls;
    }
}

package io.davit.operator.runtime.reconcile.observation;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.call.BoundedCalls;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodError;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;

/** Makes the observations of one operator. */
public record Observer(OperatorPlan plan, ArgumentResolver resolver, MethodInvoker invoker, BoundedCalls calls) {

    /** Returns the observations of one reconciliation. */
    public Observations begin(StepScope scope) {
        return new Observations(plan, this, scope);
    }

    StepOutcome observe(Step step, StepScope scope) {
        return resolver.withArguments(step, scope, this::call)
                .and(Requeue.after(step.observationInterval().orElseThrow()));
    }

    private StepOutcome call(Arguments arguments) {
        BoundedCalls.Result result = calls.call(arguments, (call, given) -> {
            try {
                return invoker.callForValue(given);
            } catch (Waiting | Stalled | InvalidResultException | NullPointerException | MethodError e) {
                throw e;
            } catch (Exception e) {
                // A system that is starting or down is no reason for a stack trace every few seconds.
                throw new Waiting("ObservationFailed", Causes.describeWithType(e));
            }
        });
        StepOutcome outcome = result.failure() instanceof Failure failure
                ? failure.outcome()
                : StepOutcome.of(new StepResult.Value(result.value(), arguments.permit()));
        return outcome.and(result.next());
    }
}

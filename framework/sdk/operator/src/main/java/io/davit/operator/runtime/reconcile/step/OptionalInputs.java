package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;

/**
 * Decides whether a method runs without the result that it takes as an {@code Optional}. An empty argument may stand for an
 * unknown result only if it cannot be taken for an answer. All methods are pure.
 */
final class OptionalInputs {
    private OptionalInputs() {}

    /** Returns whether the method is called only with a result. */
    static boolean isRequired(OperatorPlan plan, Input.Result input) {
        Step source = plan.step(input.stepName());
        return input.cardinality() != Cardinality.OPTIONAL
                || (source.role() == Role.RELATED && source.relatedAnnotation().required());
    }

    /** Returns whether the method waits for a referenced object that does not exist. */
    static boolean waitsWhileMissing(OperatorPlan plan, Input.Result input) {
        return input.cardinality() == Cardinality.ONE
                || plan.step(input.stepName()).relatedAnnotation().required();
    }

    /** Returns whether the method waits while the result is unknown. Otherwise it receives the last one, or none. */
    static boolean waitsWhileUnknown(OperatorPlan plan, Input.Result input, StepScope scope) {
        Step source = plan.step(input.stepName());
        return isRequired(plan, input)
                || input.requiresReady()
                || ((mayReturnNone(source) || hasLostResult(source, scope)) && !scope.hasPreviousResult(source));
    }

    /** Returns whether an empty argument says that the method has returned none, or that its object does not exist. */
    static boolean mayReturnNone(Step source) {
        return source.role() == Role.RELATED || source.resultShape().cardinality() == Cardinality.OPTIONAL;
    }

    /**
     * Returns what a method may do with an empty argument in place of an unknown result. A derived value has no last
     * result, and a restart loses that of a call which a missing reference keeps from being repeated. What exists may have
     * been made with it, and must not change. That does not hold for a result that follows an observation, because the
     * change may be what ends the outage.
     */
    static Permit permitWithout(OperatorPlan plan, Step source, StepScope scope) {
        boolean mayBeLost = source.role() == Role.DERIVED
                || (source.role() == Role.EXTERNAL
                        && scope.resultOf(source.name()) instanceof StepResult.Unknown unknown
                        && plan.steps().stream()
                                .anyMatch(step -> isComputed(step)
                                        && step.name().equals(unknown.cause().method())));
        return mayBeLost && !plan.dependsOnObservation(source) ? Permit.CREATE : Permit.UPDATE;
    }

    private static boolean isComputed(Step step) {
        return step.role() == Role.DERIVED || step.role() == Role.RELATED;
    }

    /** Returns what the consumers of a result may do. What exists is a fact, even if its method could not update it. */
    static Permit permitPassedOn(Step source, StepResult.Present result) {
        return isComputed(source) || result.permit().allows(Permit.UPDATE) ? result.permit() : Permit.UPDATE;
    }

    /** The resource was ready with a result that this process has yet to get. */
    private static boolean hasLostResult(Step source, StepScope scope) {
        return scope.resultOf(source.name()) instanceof StepResult.InProgress call
                && call.first()
                && source.externalAnnotation().awaited();
    }
}

package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.stream.Stream;

/** What becomes of a method while a result that it requires is unknown. */
enum Fallback {
    /** The method is not called. */
    WAIT,

    /** The method creates its missing objects and updates none, or computes a value for a method that does so. */
    CREATE_ONLY,

    /** The method receives the live objects, because it must keep up with the running system, as for a failover. */
    LIVE_OBJECTS;

    static Fallback of(OperatorPlan plan, Step step, Input.Result input, StepResult.Unknown result) {
        Step source = plan.step(input.stepName());
        if (source.role() == Role.OBSERVED) {
            return step.role() == Role.DESIRED ? CREATE_ONLY : WAIT;
        }
        // An object that publishes a decision, such as a Service for the primary, may be about to change.
        boolean usable = source.role() == Role.DESIRED && !plan.actsOnObservation(source);
        if (usable && !input.requiresReady() && followsRunningSystem(plan, step)) {
            return LIVE_OBJECTS;
        }
        return result instanceof StepResult.HeldBack held && showsWhatExists(source, input, held) && repairs(plan, step)
                ? CREATE_ONLY
                : WAIT;
    }

    /** A method whose own object was rejected has not returned none, and an optional gate may be about to close. */
    private static boolean showsWhatExists(Step source, Input.Result input, StepResult.HeldBack held) {
        boolean lacksOwnObjects =
                held.items().isEmpty() && source.name().equals(held.cause().method());
        return !lacksOwnObjects && !(input.cardinality() == Cardinality.OPTIONAL && input.requiresReady());
    }

    private static boolean followsRunningSystem(OperatorPlan plan, Step step) {
        return switch (step.role()) {
            case OBSERVED, GUARD, JOIN -> true;
            case RELATED, DERIVED ->
                consumersOf(plan, step).anyMatch(each -> followsRunningSystem(plan, each))
                        && !feedsWorkload(plan, step);
            default -> plan.actsOnObservation(step);
        };
    }

    /** Returns whether a workload's method takes a reference or a value, so that it would stop waiting too. */
    private static boolean feedsWorkload(OperatorPlan plan, Step step) {
        return consumersOf(plan, step).anyMatch(each -> switch (each.role()) {
            case RELATED, DERIVED -> feedsWorkload(plan, each);
            default -> each.returnsWorkload();
        });
    }

    private static Stream<Step> consumersOf(OperatorPlan plan, Step source) {
        return plan.steps().stream().filter(step -> step.inputStepNames().anyMatch(source.name()::equals));
    }

    /** A Job could act on the change that is held back. */
    private static boolean repairs(OperatorPlan plan, Step step) {
        return switch (step.role()) {
            case DESIRED ->
                !step.kinds().contains(Job.class)
                        && (step.kinds().equals(List.of(Pod.class)) || plan.managesRunningSystem());
            case RELATED, DERIVED -> consumersOf(plan, step).anyMatch(each -> repairs(plan, each));
            default -> false;
        };
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.dependent.UpdateGate;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The part that a rollout takes in one reconciliation. */
public interface RolloutPass extends UpdateGate {

    /** For an operator whose rollouts are not paced. */
    RolloutPass NONE = (step, result) -> result;

    /** Returns a step's result as the later steps must see it. */
    default StepResult adjust(Step step, StepResult result) {
        return result;
    }

    /** @param undesired finds whether there is anything to prune */
    default boolean permitsPruning(BooleanSupplier undesired) {
        return true;
    }

    /**
     * Stores the resource's progress.
     *
     * @param problems those of the reconciliation; empty if it is not known yet whether the resource is ready
     */
    default Report finish(Optional<List<Problem>> problems) {
        return Report.EMPTY;
    }

    /** Returns the condition that reports a pending update, once the pass has finished. */
    default Optional<Condition> condition() {
        return Optional.empty();
    }
}

package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.dependent.UpdateGate;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The part that a rollout takes in one reconciliation. */
public interface RolloutPass extends UpdateGate {

    /** For an operator whose rollouts are not paced. */
    RolloutPass NONE = (arguments, result) -> result;

    /** Stores a missing record before any object is created, so that a new resource is still new after a crash. */
    default Report start() {
        return Report.EMPTY;
    }

    /**
     * Adds what later steps must know about a result whose writes were held: that its object does not exist yet, or is not
     * ready with an edit. A method that needs such a new object keeps its own.
     */
    default StepResult qualify(Step step, StepResult result) {
        return result;
    }

    /**
     * Selects the undesired objects that must stay.
     *
     * @param undesired finds whether there are any
     */
    default Predicate<HasMetadata> retention(BooleanSupplier undesired) {
        return object -> false;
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

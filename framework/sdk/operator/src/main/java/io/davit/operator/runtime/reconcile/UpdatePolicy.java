package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.dependent.UpdateGate;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides when the objects of a resource are updated. A reconciliation knows paced rollouts only through this. */
public interface UpdatePolicy extends Component {

    /** Updates every object at once. */
    UpdatePolicy NONE = (resource, scope) -> Pass.NONE;

    Pass begin(CurrentResource resource, StepScope scope);

    /** Returns whether each reconciliation must call all {@code @Desired} methods, instead of reusing their last results. */
    default boolean needsEveryResult() {
        return false;
    }

    /**
     * Connects the policy to the work queue, before the informers start.
     *
     * @param timers returns a function that sets the time at which the work queue runs an action
     * @param enqueue receives the resource to enqueue and the reason
     */
    default void connect(Function<Runnable, Consumer<Instant>> timers, BiConsumer<Key, String> enqueue) {}

    /** The part that a rollout takes in one reconciliation. */
    interface Pass extends UpdateGate {

        /** For an operator whose rollouts are not paced. */
        Pass NONE = (arguments, result) -> result;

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
}

package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Ref;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is known about a method's result in one reconciliation: it is present, absent or unknown. */
public sealed interface StepResult {

    Permit permit();

    /** The method has returned. */
    sealed interface Present extends StepResult {}

    /**
     * Zero or more live objects.
     *
     * @param procedure the progress of a guarded procedure, for which {@code @Ready} parameters wait
     */
    record Objects(
            List<? extends HasMetadata> objects,
            Permit permit,
            @Nullable Problem procedure) implements Present {
        public Objects(List<? extends HasMetadata> objects, Permit permit) {
            this(objects, permit, null);
        }
    }

    /** Any other return value. */
    record Value(@Nullable Object value, Permit permit) implements Present {}

    /** What is left of a method's work when its resource is cleaned up: live objects, their copies or a stored result. */
    record Remaining(List<?> items) implements StepResult {

        @Override
        public Permit permit() {
            return Permit.DELETE;
        }
    }

    /**
     * A referenced object does not exist. Only a {@code @Related} method has this result.
     *
     * @param others the referenced objects that do exist
     * @param missing the references to the rest
     */
    record Absent(Problem cause, List<? extends HasMetadata> others, List<Ref<?>> missing, Permit permit)
            implements StepResult {
        public Absent(Problem cause, List<? extends HasMetadata> others) {
            this(cause, others, List.of(), Permit.DELETE);
        }
    }

    /** Nothing may be concluded about the result. The step at the root of the cause has reported it. */
    sealed interface Unknown extends StepResult {
        Problem cause();

        @Override
        default Permit permit() {
            return Permit.NOTHING;
        }
    }

    /** The method failed, waits, or could not be called. */
    record Unavailable(Problem cause) implements Unknown {}

    /**
     * The method failed, or its change was rejected or must wait.
     *
     * @param items the objects that exist, or the values computed from them, which are still usable for repairs
     */
    record HeldBack(Problem cause, List<?> items) implements Unknown {}

    /**
     * The method is running.
     *
     * @param first whether this is the replica's first call for a ready resource, so that it only repeats an earlier one
     */
    record InProgress(Problem cause, boolean first) implements Unknown {
        public static InProgress of(Step step, boolean first) {
            return new InProgress(
                    new Problem(step.name(), Severity.WAITING, Problem.PROGRESSING, "in progress"), first);
        }
    }
}

package io.davit.operator.runtime.reconcile;

import io.davit.operator.TaskState;
import io.davit.operator.runtime.status.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of one method in a reconciliation. */
sealed interface StepResult {

    /** Zero or more live objects. */
    record Objects(List<?> objects) implements StepResult {}

    /** What an {@code @External} method returned. */
    record Value(@Nullable Object value) implements StepResult {}

    /** The result of a task, and its state. */
    record TaskResult(StepResult result, TaskState<Object> state) implements StepResult {}

    /** No result. Methods that depend on it wait. */
    record Unavailable(Problem problem) implements StepResult {}
}

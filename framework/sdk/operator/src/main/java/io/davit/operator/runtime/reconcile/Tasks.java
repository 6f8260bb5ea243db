package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The tasks of a resource in one reconciliation, and the status write that records them. */
final class Tasks<P extends HasMetadata> {
    private final OperatorContext<P> operator;
    private final Now now;
    private final Problems problems;
    private final Map<Step, TaskMethod> tasksByStep = new LinkedHashMap<>();
    private final Map<Step, Problem> problemsByStep = new HashMap<>();

    /** Advances the tasks, so that their checkpoints and outcomes are stored even if no method can run. */
    Tasks(OperatorContext<P> operator, ExternalState state, P resource, Now now, Problems problems) {
        this.operator = operator;
        this.now = now;
        this.problems = problems;
        if (Unreadable.findMarker(resource).isEmpty()) {
            operator.plan().steps(Role.TASK).forEach(step -> {
                try {
                    state.taskMethodFor(step).refreshState(resource, now);
                    tasksByStep.put(step, state.taskMethodFor(step));
                } catch (Exception e) {
                    problemsByStep.put(step, problems.addException(step.name(), e));
                }
            });
        }
    }

    /** @param arguments called only if an attempt may start, so that a finished task does not depend on them */
    StepResult resolveResult(Step step, P resource, Callable<Object[]> arguments) {
        TaskMethod task = tasksByStep.get(step);
        if (task == null) {
            return new StepResult.Unavailable(Objects.requireNonNull(problemsByStep.get(step)));
        }
        StepResult result;
        try {
            result = new StepResult.Value(task.resolveResult(resource, arguments, now, problems));
        } catch (Exception e) {
            result = new StepResult.Unavailable(problems.addException(step.name(), e));
        }
        return new StepResult.TaskResult(result, task.toTaskState(resource));
    }

    /**
     * Writes the status with the conditions of the tasks, and then starts the attempts that it announces.
     *
     * @param reported the result of a {@code @Reported} method, which overrides the status of a task
     */
    Optional<P> writeStatus(P resource, @Nullable Object reported, List<Condition> otherConditions) {
        List<Condition> conditions = new ArrayList<>();
        Object status = reported;
        for (Map.Entry<Step, TaskMethod> each : tasksByStep.entrySet()) {
            TaskMethod task = each.getValue();
            task.condition().ifPresent(conditions::add);
            status = status == null ? task.reportedStatus().orElse(null) : status;
            try {
                task.validateReportedStatus(resource, reported);
            } catch (Exception e) {
                problems.addException(each.getKey().name(), e);
            }
        }
        conditions.addAll(otherConditions);
        int previousProblemCount = problems.list().size();
        Optional<P> written = operator.statusWriter()
                .write(resource, status, conditions, problems.list(), now.instant(), problems::addRetryable);
        boolean accepted = problems.list().size() == previousProblemCount;
        tasksByStep.forEach((step, task) -> {
            try {
                task.onStatusWritten(resource, written.orElse(resource), accepted);
            } catch (InvalidResultException e) {
                problems.addException(step.name(), e);
            }
        });
        return written;
    }
}

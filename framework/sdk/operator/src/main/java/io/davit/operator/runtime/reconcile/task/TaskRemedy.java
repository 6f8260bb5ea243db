package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.springframework.util.StringUtils;

/** Tells how to run a failed task again. */
final class TaskRemedy {

    private TaskRemedy() {}

    /**
     * Returns the failure with the task's name and the command. A task whose outcome is read from the status would fail
     * again from that status, so it has no such command: its resource stands for one run.
     */
    static Problem addTo(Problem failure, OperatorPlan plan, Step task, HasMetadata resource) {
        if (plan.findReadinessStep(task).isPresent()) {
            return failure;
        }
        String advice = failure.reason().equals(TaskTransitions.CANCELLED_REASON)
                ? "; to run it again, withdraw the cancellation and run "
                : "; to run it again, run ";
        return new Problem(
                task.name(),
                failure.severity(),
                failure.reason(),
                failure.message() + advice + command(plan, task, resource));
    }

    private static String command(OperatorPlan plan, Step task, HasMetadata resource) {
        String request = task.taskAnnotation().on();
        if (request.contains("/")) {
            return "%s %s=$(date +%%s)".formatted(Commands.annotate(resource), request);
        }
        return "davit state forget %s %s%s"
                .formatted(
                        Commands.target(resource),
                        StringUtils.uncapitalize(task.stateKey()),
                        plan.name().equals(resource.getFullResourceName()) ? "" : " --operator " + plan.name());
    }
}

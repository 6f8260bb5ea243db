package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.reconcile.step.Waits;
import io.davit.operator.runtime.reconcile.task.TaskCopies;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.reconcile.task.Tasks;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusContent;
import io.davit.operator.runtime.status.StatusTolerance;
import io.davit.operator.runtime.status.StatusWrite;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code @External} and {@code @Task} methods of a resource in one reconciliation, in the order of their use. */
public final class Effects {
    private final Factory operator;
    private final CurrentResource resource;
    private final ExternalState external;
    private final Tasks tasks;
    private final Instant now;

    /** What the resources of one operator share. */
    public record Factory(
            OperatorPlan plan,
            ArgumentResolver resolver,
            BackgroundWork calls,
            TaskCopies taskCopies,
            StatusWriter<HasMetadata> statusWriter) {

        /** Puts back the outcomes of tasks that a restore has dropped from the status, before anything can depend on them. */
        public Effects open(
                CurrentResource resource, ExternalState external, Map<String, TaskMethod> tasks, Instant now) {
            taskCopies.restore(resource, external::restoredSubjectOf, now);
            return resume(resource, external, tasks, now);
        }

        /** Like {@link #open}, for a resource that this process has just been reconciling. It writes nothing. */
        public Effects resume(
                CurrentResource resource, ExternalState external, Map<String, TaskMethod> tasks, Instant now) {
            return new Effects(this, resource, external, tasks, now);
        }
    }

    private Effects(
            Factory operator,
            CurrentResource resource,
            ExternalState external,
            Map<String, TaskMethod> tasks,
            Instant now) {
        this.operator = operator;
        this.resource = resource;
        this.external = external;
        this.tasks = new Tasks(tasks, resource.get(), external.guard()::requireNewWorkPermitted);
        this.now = now;
    }

    /** Collects the progress of the tasks and enforces the timeouts of all calls, even if no method can run. */
    public Report advance() {
        return tasks.advance(now).and(operator.calls().enforceTimeouts(Key.of(resource.get()), now));
    }

    public void pause() {
        operator.calls().interruptLongRunningCalls(Key.of(resource.get()));
    }

    public void beforeMethods(StepScope scope) {
        operator.plan().steps(Role.TASK).forEach(task -> tasks.putState(task, scope));
    }

    public StepOutcome runExternal(Arguments arguments, StepScope scope) {
        return external.run(arguments, scope);
    }

    /** @param disruption finds a disruption of a member that the task must wait for */
    public StepOutcome runTask(Step task, StepScope scope, Supplier<Optional<Problem>> disruption) {
        // A task records the spec that it has run for.
        Problem rejectedSpec = new Problem(task.name(), Problem.Severity.WAITING, "Waiting", "waits for a valid spec");
        return tasks.run(
                task,
                scope,
                operator.resolver(),
                external.subjectOf(task, resource.get()),
                scope.hasCurrentSpec() ? disruption : () -> Optional.of(rejectedSpec));
    }

    /** Takes over the resource's new version, without which the next write of the stored state would have a conflict. */
    public void onResourcePatched() {
        external.load(resource.get());
    }

    /** Stores the arguments that the cleanup methods will need. */
    public void afterMethods(StepScope scope) {
        external.copies().save(scope);
    }

    /** Returns whether a task has begun that can finish without a change of the members. */
    public boolean isTaskUnderWay(StepScope scope) {
        Waits waits = new Waits(operator.plan(), scope);
        return tasks.isAnyUnderWay(
                task -> waits.hasInputBehindProcedure(operator.plan().step(task)));
    }

    /** @param reported the result of a {@code @Reported} method, which overrides the status of a task */
    public Report validateStatus(@Nullable Object reported) {
        return tasks.validateStatus(reported);
    }

    /** Copies the outcomes of the tasks to the resource's metadata, so that no backup has an outcome without its copy. */
    public void beforeStatus() {
        operator.taskCopies().save(resource, tasks);
    }

    /** Returns the condition that proves that the resource has a stored state, if it must be written. */
    public Optional<Condition> stateCondition() {
        return external.proofCondition(resource.get());
    }

    public List<Condition> taskConditions() {
        return tasks.conditions();
    }

    /** Returns the status that a task has reported and that may not be stored yet. */
    public Optional<Object> taskStatus() {
        return tasks.reportedStatus();
    }

    /** Starts the attempts of tasks that a status write has announced. */
    public Report onStatusWritten(StatusWrite<HasMetadata> write) {
        return tasks.onStatusWritten(write);
    }

    /** Stores the outcomes of the tasks in place of a reconciliation, when this process stops working on the resource. */
    public void storeOutcomes(Problem cause) {
        if (writeStatus(tasks.advance(now).and(Report.of(cause)).problems(), false)) {
            operator.taskCopies().save(resource, tasks);
        }
    }

    /** Like {@link #storeOutcomes}, but only in this version of the resource, because another installation may take over. */
    public void storeOutcomesIfUnchanged(List<Problem> problems) {
        tasks.advance(now);
        writeStatus(problems, true);
        operator.taskCopies().save(resource, tasks);
    }

    private boolean writeStatus(List<Problem> problems, boolean conditional) {
        StatusContent content = new StatusContent(
                taskStatus().orElse(null),
                taskConditions(),
                false,
                problems,
                List.of(),
                conditional,
                StatusTolerance.NONE);
        Optional<HasMetadata> updated =
                operator.statusWriter().write(resource.get(), content, now).updated();
        updated.ifPresent(resource::wrote);
        return updated.isPresent();
    }
}

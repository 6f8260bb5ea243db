package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.TaskState;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The resource of one reconciliation, and the results of the steps that have run. */
public final class StepScope {
    private final HasMetadata resource;
    private final boolean currentSpec;
    private final Instant now;
    private final PreviousResults previousResults;
    private final Map<String, StepResult> results = new HashMap<>();
    private final Map<String, TaskState<Object>> taskStates = new HashMap<>();
    private final Set<String> confirmedMethods = new HashSet<>();
    private @Nullable HasMetadata resourceCopy;
    private @Nullable Problem specProblem;
    private Report finalReport = Report.EMPTY;
    private Map<String, Problem> podCauses = Map.of();

    /** @param resource with its defaults applied */
    public StepScope(HasMetadata resource, Instant now, PreviousResults previousResults) {
        this(resource, true, now, previousResults);
    }

    /** @param currentSpec false if the resource has its last accepted spec, in place of one that was rejected */
    public StepScope(HasMetadata resource, boolean currentSpec, Instant now, PreviousResults previousResults) {
        this.resource = resource;
        this.currentSpec = currentSpec;
        this.now = now;
        this.previousResults = previousResults;
    }

    /** Returns a scope with the results so far, whose further results stay its own. */
    public StepScope copy() {
        StepScope copy = new StepScope(resource, currentSpec, now, previousResults);
        copy.results.putAll(results);
        copy.taskStates.putAll(taskStates);
        copy.confirmedMethods.addAll(confirmedMethods);
        return copy;
    }

    public HasMetadata resource() {
        return resource;
    }

    public boolean hasCurrentSpec() {
        return currentSpec;
    }

    /** Records why the results are not those of the resource's current spec. */
    public void setSpecProblem(Problem cause) {
        specProblem = cause;
    }

    @Nullable
    Problem specProblem() {
        return specProblem;
    }

    /** Records what is known only after all other methods have run, for those that report it. */
    public void setDiagnosis(Report report, Map<String, Problem> podCausesByMethod) {
        finalReport = report;
        podCauses = podCausesByMethod;
    }

    Report finalReport() {
        return finalReport;
    }

    /** Returns the fault of one of a method's pods in place of a wait, which does not tell what is wrong. */
    Problem withPodCause(String method, Problem problem) {
        return problem.severity() == Problem.Severity.WAITING ? podCauses.getOrDefault(method, problem) : problem;
    }

    public Instant now() {
        return now;
    }

    /** Returns null if the step has not run. */
    public @Nullable StepResult resultOf(String method) {
        return results.get(method);
    }

    /** Returns the objects that other methods receive from a step, unless they wait for it. */
    public Optional<StepResult.Objects> findObjectsOf(Step step) {
        return switch (resultOf(step.name())) {
            case StepResult.Objects found -> Optional.of(found);
            case StepResult.Absent absent
            when !step.relatedAnnotation().required() ->
                Optional.of(new StepResult.Objects(absent.others(), absent.permit()));
            case null, default -> Optional.empty();
        };
    }

    /** Returns what a step's result permits, which is nothing until the step has run. */
    public Permit permitOf(Step step) {
        return results.get(step.name()) instanceof StepResult result ? result.permit() : Permit.NOTHING;
    }

    public void put(Step step, StepResult result) {
        results.put(step.name(), result);
    }

    public void put(Step task, TaskState<Object> state) {
        taskStates.put(task.name(), state);
    }

    /** Returns whether the report has problems, and each is a replica's first call that is still running. */
    public boolean waitsOnlyForFirstCalls(Report report) {
        return report.hasProblems()
                && report.problems().stream()
                        .allMatch(problem ->
                                results.get(problem.method()) instanceof StepResult.InProgress call && call.first());
    }

    /** Returns whether a problem is only that of a call which has not ended. */
    public boolean isRunning(Problem cause) {
        return results.get(cause.method()) instanceof StepResult.InProgress;
    }

    @Nullable
    TaskState<Object> taskStateOf(String task) {
        return taskStates.get(task);
    }

    List<?> allLiveObjectsOf(Step step) {
        return previousResults.allLiveObjectsOf(step);
    }

    List<?> previousResultOf(Step step) {
        return previousResults.of(step);
    }

    /** Records that a method's last result is that of the arguments which it has now. */
    public void confirmPreviousResult(Step step) {
        confirmedMethods.add(step.name());
    }

    /** Returns whether a last result can stand in for an unknown one. That there was none holds only for the same arguments. */
    boolean hasPreviousResult(Step step) {
        return !previousResults.of(step).isEmpty() || confirmedMethods.contains(step.name());
    }

    /** Returns a copy of the resource. Consecutive calls share it until one of them modifies it. */
    HasMetadata copyOfResource(UnaryOperator<HasMetadata> copier) {
        if (resourceCopy == null || !DeepCopy.isUnmodified(resourceCopy, resource)) {
            resourceCopy = copier.apply(resource);
        }
        return resourceCopy;
    }
}

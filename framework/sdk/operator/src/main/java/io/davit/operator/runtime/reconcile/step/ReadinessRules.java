package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.AdoptedDeployments;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Decides whether a method's object is ready: by the operator's {@code @Ready} method, or by the kstatus rules. */
public record ReadinessRules(
        OperatorPlan plan, MethodInvoker invoker, UnaryOperator<HasMetadata> copier, AdoptedDeployments adopted) {

    /** Reports the returned objects that are unreadable, or awaited and not ready. */
    public Report check(StepScope scope) {
        List<Report> reports = new ArrayList<>();
        for (Step step : plan.steps()) {
            if (step.role() != Role.RELATED && scope.resultOf(step.name()) instanceof StepResult.Objects result) {
                Function<HasMetadata, Report> check = object ->
                        check(scope, step, object, step.desiredAnnotation().awaited());
                reports.add(mergeWaits(Report.of(
                        result.objects() instanceof CheckedObjects known
                                ? known.check(check)
                                : result.objects().stream().map(check).toList())));
            }
        }
        return Report.of(reports);
    }

    /** Keeps the many objects of one method from pushing other problems out of a condition. */
    private static Report mergeWaits(Report report) {
        List<Problem> waits = report.problems().stream()
                .filter(problem -> problem.severity() == Severity.WAITING)
                .toList();
        if (waits.size() < 2) {
            return report;
        }
        Problem first = waits.getFirst();
        Problem merged = new Problem(
                first.method(),
                first.severity(),
                first.reason(),
                "%s (and %d more not ready)".formatted(first.message(), waits.size() - 1));
        return report.withProblems(Stream.concat(
                        report.problems().stream().filter(problem -> problem.severity() != Severity.WAITING),
                        Stream.of(merged))
                .toList());
    }

    /** Returns whether an object is ready by the rules of its method. */
    public boolean isReady(StepScope scope, Step step, HasMetadata object) {
        return !check(scope, step, object, true).hasProblems();
    }

    /** Returns whether an object is neither ready nor has failed by the kstatus rules. It calls no method. */
    public boolean isProgressing(HasMetadata object) {
        return !adopted.isPending(object)
                && Readiness.notReadyReason(object).isPresent()
                && Readiness.failureMessage(object).isEmpty();
    }

    /** Calls a {@code @Ready} method that takes an observation. */
    public StepOutcome checkObservation(Arguments arguments, StepScope scope) throws Exception {
        Step step = arguments.step();
        return Boolean.TRUE.equals(invoker.callForValue(arguments, scope))
                ? StepOutcome.of(new StepResult.Value(true, Permit.DELETE))
                : StepOutcome.unavailable(new Problem(
                        step.name(),
                        Severity.WAITING,
                        Problem.PROGRESSING,
                        invoker.qualifiedName(step) + " returned false"));
    }

    private Report check(StepScope scope, Step step, HasMetadata object, boolean awaited) {
        Optional<Problem> unreadable = UnreadableObjects.findProblem(step.name(), object);
        try {
            return (unreadable.isEmpty() && awaited ? findProblem(scope, step, object, step.name(), "") : unreadable)
                    .map(Report::of)
                    .orElse(Report.EMPTY);
        } catch (Exception e) {
            return Failure.of(scope.resource(), step.name(), e).report();
        }
    }

    /** Returns why a method waits for its {@code @Ready} argument. */
    Optional<Problem> findArgumentProblem(StepScope scope, Step source, HasMetadata object, Step waiting)
            throws Exception {
        Optional<Problem> problem = findProblem(scope, source, object, waiting.name(), "waits for ");
        return problem.isEmpty() && plan.findReadinessStep(source).isEmpty() && Readiness.hasNoStatus(object)
                ? progressingProblem(waiting.name(), "waits for ", object, "its operator has not reported a status")
                : problem;
    }

    private Optional<Problem> findProblem(
            StepScope scope, Step source, HasMetadata object, String method, String prefix) throws Exception {
        Optional<Problem> standard = Readiness.findProblem(method, prefix, adopted.withoutAdoption(object));
        Step custom = plan.findReadinessStep(source).orElse(null);
        if (custom != null && !object.isMarkedForDeletion()) {
            SecretMask.add(scope.resource(), object);
            Object ready = invoker.callForValue(
                    new Arguments(custom, List.of(scope.resource(), copier.apply(object)), Permit.DELETE), scope);
            return Boolean.TRUE.equals(ready)
                    ? Optional.empty()
                    : standard.filter(problem -> problem.severity() == Severity.STALLED)
                            .or(() -> progressingProblem(
                                    method, prefix, object, invoker.qualifiedName(custom) + " returned false"));
        }
        boolean once =
                source.role() == Role.DESIRED && source.desiredAnnotation().once();
        return standard.isEmpty() && once && object instanceof Job job && !isComplete(job)
                ? progressingProblem(method, prefix, object, "it has not completed")
                : standard;
    }

    private static boolean isComplete(Job job) {
        return job.getStatus().getConditions().stream()
                .anyMatch(each -> "Complete".equals(each.getType()) && "True".equals(each.getStatus()));
    }

    private static Optional<Problem> progressingProblem(
            String method, String prefix, HasMetadata object, String cause) {
        return Optional.of(new Problem(
                method, Severity.WAITING, Problem.PROGRESSING, prefix + Kind.describe(object) + ": " + cause));
    }
}

package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Optional;

/** Decides whether a method's object is ready: by the operator's {@code @Ready} method, or by the kstatus rules. */
record ReadinessRules(OperatorContext<?> operator, HasMetadata resource) {

    /** Returns why the resource waits for one of the method's objects. */
    Optional<Problem> findResultProblem(Step source, HasMetadata object) throws Exception {
        return findProblem(source, object, source.name(), "");
    }

    /** Returns why a method waits for its {@code @Ready} argument. */
    Optional<Problem> findArgumentProblem(Step source, HasMetadata object, Step waiting) throws Exception {
        Optional<Problem> problem = findProblem(source, object, waiting.name(), "waits for ");
        return problem.isEmpty() && operator.plan().findReadinessStep(source).isEmpty() && Readiness.hasNoStatus(object)
                ? progressingProblem(waiting.name(), "waits for ", object, "its operator has not reported a status")
                : problem;
    }

    private Optional<Problem> findProblem(Step source, HasMetadata object, String method, String prefix)
            throws Exception {
        Optional<Problem> standard = Readiness.findProblem(method, prefix, object);
        Step custom = operator.plan().findReadinessStep(source).orElse(null);
        if (custom != null && !object.isMarkedForDeletion()) {
            Object ready =
                    operator.invoker().call(custom, new Object[] {resource, DeepCopy.copy(operator.api(), object)});
            return Boolean.TRUE.equals(ready)
                    ? Optional.empty()
                    : standard.filter(problem -> problem.severity() == Severity.STALLED)
                            .or(() -> progressingProblem(
                                    method,
                                    prefix,
                                    object,
                                    operator.invoker().qualifiedName(custom) + " returned false"));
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
        return Optional.of(
                new Problem(method, Severity.WAITING, "Progressing", prefix + Kind.describe(object) + ": " + cause));
    }
}

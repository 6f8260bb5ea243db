package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Calls the {@code @Defaults} and {@code @Check} methods, which precede all others. */
public record SpecChecks(OperatorPlan plan, MethodInvoker invoker) {

    /** Whether other methods may receive a resource. */
    public sealed interface Verdict {}

    /** @param resource with its defaults applied */
    public record Accepted(HasMetadata resource) implements Verdict {}

    /** The report has the causes. */
    public record Rejected(Report report) implements Verdict {}

    /** Applies the defaults, and runs the checks. */
    public Verdict evaluate(HasMetadata resource) {
        Verdict defaulted = applyDefaults(resource);
        Report checks = defaulted instanceof Accepted accepted ? runChecks(accepted.resource()) : Report.EMPTY;
        return checks.hasProblems() ? new Rejected(checks) : defaulted;
    }

    public Verdict applyDefaults(HasMetadata resource) {
        SecretMask.add(resource, resource);
        Optional<Problem> unreadable = UnreadableObjects.findProblem(null, resource);
        if (unreadable.isPresent()) {
            return new Rejected(Report.of(unreadable.get()));
        }
        Step step = plan.steps(Role.DEFAULTS).findFirst().orElse(null);
        if (step == null) {
            return new Accepted(resource);
        }
        try {
            return new Accepted(
                    Specs.withSpec(resource, invoker.call(step, new Object[] {resource}), invoker.qualifiedName(step)));
        } catch (Exception e) {
            return new Rejected(Failure.of(resource, step.name(), e).report());
        }
    }

    public Report runChecks(HasMetadata resource) {
        return plan.steps(Role.CHECK)
                .filter(step -> !step.isForAdmissionOnly())
                .map(step -> runCheck(step, resource))
                .reduce(Report.EMPTY, Report::and);
    }

    private Report runCheck(Step step, HasMetadata resource) {
        try {
            invoker.call(step, new Object[] {resource});
            return Report.EMPTY;
        } catch (Exception e) {
            return Failure.of(resource, step.name(), e).report();
        }
    }
}

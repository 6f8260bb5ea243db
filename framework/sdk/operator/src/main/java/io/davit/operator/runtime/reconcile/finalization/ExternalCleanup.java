package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.Events;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.UnreadableObjects;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Map;

/** Runs the {@code @Cleanup} methods for the work that the operator began, one after the other. */
public record ExternalCleanup(
        ExternalPlan plan,
        CleanupRules rules,
        CleanupArguments inputs,
        ArgumentResolver resolver,
        SpecChecks checks,
        StatusReader statusReader,
        Events events) {

    /** Reports a problem unless the cleanup is complete. */
    Report run(HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
        String method = "deletion";
        try {
            if ((plan.cleanupSteps().isEmpty() && state.hasNoRecord(resource)) || DeletionPolicy.isRetain(resource)) {
                return Report.EMPTY;
            }
            if (plan.cleanupSteps().isEmpty()) {
                state.load(resource);
                state.requireNothingLeft(resource);
                return Report.EMPTY;
            }
            method = plan.cleanupSteps().getFirst().name();
            state.load(resource);
            return switch (findLastValidResource(resource, state)) {
                case SpecChecks.Accepted accepted -> runSteps(accepted.resource(), state, tasks, now);
                case SpecChecks.Rejected rejected -> rejected.report();
            };
        } catch (RuntimeException e) {
            return Failure.of(resource, method, e).report();
        }
    }

    private Report runSteps(HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
        state.beginCleanup();
        Report report = Report.EMPTY;
        for (Step step : plan.cleanupSteps()) {
            if (CleanupRules.isEverythingDue(state.store().state())
                    || rules.isDue(step, state.store().currentState())) {
                state.guard().requireCleanupPermitted(step, resource);
                CleanupArguments.Collected collected = inputs.collect(step, resource, state, tasks, now);
                report = report.and(collected.report());
                if (!collected.permit().allows(Permit.DELETE)) {
                    return report;
                }
                StepOutcome outcome =
                        resolver.withArguments(step, collected.scope(), arguments -> call(arguments, state, now));
                report = report.and(outcome.report());
                if (outcome.result() instanceof StepResult.Unknown unknown) {
                    return report.and(Report.of(unknown.cause()));
                }
            }
        }
        state.requireNothingLeft(resource);
        return report;
    }

    private StepOutcome call(Arguments arguments, ExternalState state, Instant now) {
        Step step = arguments.step();
        state.store().flush();
        StepOutcome outcome = state.methodFor(step).run(arguments, now);
        if (outcome.result() instanceof StepResult.Present) {
            state.recordCleanupFinished(step);
        }
        return outcome;
    }

    /** Cleanup methods never receive a spec that the checks reject. A rejection without a problem means that nothing was begun. */
    private SpecChecks.Verdict findLastValidResource(HasMetadata resource, ExternalState state) {
        boolean inherited = state.hasNoRecord(resource);
        if (plan.storesState() && !inherited && !state.store().hasRecord()) {
            return new SpecChecks.Rejected(
                    Report.EMPTY); // the finalizer and the state were copied from another resource
        }
        UnreadableObjects.requireReadable(resource);
        SpecChecks.Verdict verdict = checks.applyDefaults(resource);
        if (!(verdict instanceof SpecChecks.Accepted defaulted)) {
            return verdict;
        }
        Report rejections = inherited && statusReader.wasReadyWhenDeleted(resource)
                ? Report.EMPTY
                : checks.runChecks(defaulted.resource());
        if (!rejections.hasProblems()) {
            if (inherited) {
                state.recordChecksPassed(resource, true);
            }
            return defaulted;
        }
        if (inherited && rejections.problems().stream().allMatch(each -> each.severity() == Severity.STALLED)) {
            events.warning(
                    resource, "CleanupSkipped", "the resource fails its checks, and has no record of external work");
            return new SpecChecks.Rejected(Report.EMPTY);
        }
        state.guard().requireKnown(resource);
        return state.copies()
                .withLastValidSpec(resource)
                .<SpecChecks.Verdict>map(SpecChecks.Accepted::new)
                .orElseGet(() -> new SpecChecks.Rejected(Report.retrying(rejections.problems())));
    }
}

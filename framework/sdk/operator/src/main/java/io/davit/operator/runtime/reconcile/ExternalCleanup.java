package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the {@code @Cleanup} methods for the work that the operator began, one after the other. */
record ExternalCleanup<P extends HasMetadata>(
        OperatorContext<P> operator, ExternalState externalState, Now now, Problems problems, List<Action> actions) {
    /** Adds a problem unless the cleanup is complete. */
    void run(P resource) {
        ExternalPlan plan = operator.externalSupport().plan();
        String method = "deletion";
        try {
            if (plan.cleanupSteps().isEmpty() || DeletionPolicy.isRetain(resource)) {
                return;
            }
            method = plan.cleanupSteps().getFirst().name();
            externalState.load(resource);
            P accepted = resolveLastValidResource(resource);
            if (accepted == null) {
                return;
            }
            externalState.beginCleanup();
            for (Step step : plan.cleanupSteps()) {
                method = step.name();
                runCleanupStep(plan, step, accepted);
            }
        } catch (StaleObjectException | NotLeadingException e) {
            throw e;
        } catch (Exception e) {
            problems.addException(method, e);
        }
    }

    private void runCleanupStep(ExternalPlan plan, Step step, P resource) throws Exception {
        StateRecord stored = externalState.store().currentState();
        List<String> undone =
                plan.stepsUndoneBy(step).stream().map(Step::stateKey).toList();
        // The general cleanup also covers methods that an earlier release of the operator had.
        boolean started = undone.isEmpty()
                || undone.stream().anyMatch(stored::hasStarted)
                || (step.cleanupAnnotation().value().isEmpty()
                        && stored.startedMethods().anyMatch(this::isRemovedExternalMethod));
        if (started && !stored.isCleanupFinished(step.name())) {
            Object[] arguments = new CleanupArguments<>(this, resource, step).resolve();
            externalState.store().flush();
            externalState.externalMethodFor(step).callIfDue(arguments, now, problems, actions);
            if (plan.storesState()) {
                externalState.store().updateUnconditionally(each -> each.markCleanupFinished(step.name(), undone));
            }
        }
    }

    private boolean isRemovedExternalMethod(String method) {
        return operator.plan()
                .steps(Role.EXTERNAL)
                .noneMatch(step -> step.stateKey().equals(method));
    }

    /**
     * Returns the resource for the cleanup methods, which never receive a spec that the checks reject. Returns null if
     * nothing was begun, or after adding a problem.
     */
    private @Nullable P resolveLastValidResource(P resource) {
        boolean inherited = externalState.hasFinalizerWithoutState(resource);
        if (operator.externalSupport().plan().storesState()
                && !inherited
                && !externalState.store().currentState().isPersisted()) {
            return null; // the finalizer and the state were copied from another resource
        }
        UnreadableObjects.requireReadable(resource);
        P defaulted = Specs.withDefaults(operator, resource, problems);
        if (defaulted == null) {
            return null;
        }
        Problems rejections = new Problems(Kind.describe(resource));
        if ((inherited && operator.statusWriter().wasReadyWhenDeleted(resource))
                || Specs.runChecks(operator, defaulted, rejections)) {
            if (inherited) {
                externalState.recordChecksPassed(resource);
            }
            return defaulted;
        }
        if (inherited && rejections.list().stream().allMatch(each -> each.severity() == Severity.STALLED)) {
            operator.recordWarning(
                    resource, "CleanupSkipped", "the resource fails its checks, and has no record of external work");
            return null;
        }
        Optional<P> previous = new CleanupCopies<>(operator, externalState.store()).withLastValidSpec(resource);
        if (previous.isEmpty()) {
            rejections.list().forEach(problems::addRetryable);
        }
        return previous.orElse(null);
    }
}

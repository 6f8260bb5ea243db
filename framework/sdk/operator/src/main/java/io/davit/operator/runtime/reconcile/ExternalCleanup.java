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
        OperatorContext<P> operator, ExternalState state, Now now, Problems problems, List<Action> actions) {
    /** Adds a problem unless the cleanup is complete. */
    void run(P resource) {
        ExternalPlan plan = operator.external().plan();
        String method = "deletion";
        try {
            if (plan.cleanups().isEmpty() || DeletionPolicy.retains(resource)) {
                return;
            }
            method = plan.cleanups().getFirst().name();
            state.load(resource);
            P accepted = lastAccepted(resource);
            if (accepted == null) {
                return;
            }
            state.beginCleanup();
            for (Step step : plan.cleanups()) {
                method = step.name();
                cleanUp(plan, step, accepted);
            }
        } catch (StaleObjectException | NotLeadingException e) {
            throw e;
        } catch (Exception e) {
            problems.addException(method, e);
        }
    }

    private void cleanUp(ExternalPlan plan, Step step, P resource) throws Exception {
        StateRecord stored = state.store().get();
        List<String> undone =
                plan.stepsUndoneBy(step).stream().map(Step::storedName).toList();
        // The general cleanup also covers methods that an earlier release of the operator had.
        boolean started = undone.isEmpty()
                || undone.stream().anyMatch(stored::hasStarted)
                || (step.cleanup().value().isEmpty() && stored.startedMethods().anyMatch(this::isRetired));
        if (started && !stored.isCleaned(step.name())) {
            Object[] arguments = new CleanupArguments<>(this, resource, step).resolve();
            state.store().flush();
            state.methodFor(step).call(arguments, now, problems, actions);
            if (plan.storesState()) {
                state.store().updateUnconditionally(each -> each.setCleaned(step.name(), undone));
            }
        }
    }

    private boolean isRetired(String method) {
        return operator.plan()
                .steps(Role.EXTERNAL)
                .noneMatch(step -> step.storedName().equals(method));
    }

    /**
     * Returns the resource for the cleanup methods, which never receive a spec that the checks reject. Returns null if
     * nothing was begun, or after adding a problem.
     */
    private @Nullable P lastAccepted(P resource) {
        boolean inherited = state.isInherited(resource);
        if (operator.external().plan().storesState()
                && !inherited
                && !state.store().get().exists()) {
            return null; // the finalizer and the state were copied from another resource
        }
        UnreadableObjects.requireReadable(resource);
        P complete = Specs.withDefaults(operator, resource, problems);
        if (complete == null) {
            return null;
        }
        Problems rejections = new Problems(Kind.describe(resource));
        if ((inherited && operator.statusWriter().wasReadyWhenDeleted(resource))
                || Specs.runChecks(operator, complete, rejections)) {
            if (inherited) {
                state.recordAccepted(resource);
            }
            return complete;
        }
        if (inherited && rejections.problems().stream().allMatch(each -> each.severity() == Severity.STALLED)) {
            operator.recordWarning(
                    resource, "CleanupSkipped", "the resource fails its checks, and has no record of external work");
            return null;
        }
        Optional<P> previous = new CleanupCopies<>(operator, state.store()).lastAccepted(resource);
        if (previous.isEmpty()) {
            rejections.problems().forEach(problems::addRetried);
        }
        return previous.orElse(null);
    }
}

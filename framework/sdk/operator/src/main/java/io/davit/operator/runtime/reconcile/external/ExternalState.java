package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.Waiting;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The external work of one resource. Only its reconciliations use this class, one at a time. */
public final class ExternalState {
    private final ExternalPlan externalPlan;
    private final StateAnnotation annotation;
    private final StateStore store;
    private final CleanupCopies copies;
    private final Function<Step, ExternalMethod> methodFactory;
    private final Map<String, ExternalMethod> externalMethodsByName = new HashMap<>();
    private boolean cleaningUp;

    ExternalState(
            ExternalPlan externalPlan,
            StateAnnotation annotation,
            StateStore store,
            CleanupCopies copies,
            Function<Step, ExternalMethod> methodFactory) {
        this.externalPlan = externalPlan;
        this.annotation = annotation;
        this.store = store;
        this.copies = copies;
        this.methodFactory = methodFactory;
    }

    /** Runs the step of an {@code @External} method. */
    public Outcome run(Arguments arguments, StepScope scope) {
        copies.save(scope);
        Outcome outcome = methodFor(arguments.step()).run(arguments, scope.now());
        if (outcome.result() instanceof StepResult.Present) {
            store.flush(); // nothing may depend on a result that a crash would lose
        }
        return outcome;
    }

    public ExternalMethod methodFor(Step step) {
        return externalMethodsByName.computeIfAbsent(step.name(), any -> methodFactory.apply(step));
    }

    public CleanupCopies copies() {
        return copies;
    }

    public StateStore store() {
        return store;
    }

    /** Makes the {@code @External} methods due. */
    public void triggerExternalMethods() {
        externalMethodsByName.values().forEach(ExternalMethod::trigger);
    }

    /** Reads the stored state, and writes what an earlier attempt could not. */
    public void load(HasMetadata resource) {
        if (externalPlan.storesState()) {
            store.loadIfNewer(resource.getMetadata());
            store.flush();
        }
    }

    /**
     * Records that the resource has passed its checks. This precedes the finalizer, so a finalizer without a record was
     * added by an earlier release or implementation, which may have begun any of the work.
     */
    public void recordChecksPassed(HasMetadata resource, boolean hasFinalizer) {
        if (!externalPlan.storesState()) {
            return;
        }
        store.update(state -> {
            if (hasFinalizer && hasNoRecord(resource)) {
                markAllStepsStarted(state, resource);
            }
            state.resetFinishedCleanups();
        });
    }

    public boolean hasNoRecord(HasMetadata resource) {
        return !store.currentState().isPersisted() && annotation.rawValue(resource.getMetadata()) == null;
    }

    private void markAllStepsStarted(StateRecord state, HasMetadata resource) {
        externalPlan
                .stepsWithStoredState()
                .forEach(step -> state.markStarted(
                        step.stateKey(), resource.getMetadata().getUid()));
    }

    /** Ends the retry delays of earlier calls, which must not delay a deletion. */
    public void beginCleanup() {
        if (!cleaningUp) {
            cleaningUp = true;
            triggerExternalMethods();
        }
    }

    /**
     * Starts over if the resource matches the selector again during its cleanup.
     *
     * @throws Waiting while a cleanup method is still running
     */
    public void abortCleanup(boolean callsRunning) {
        if (cleaningUp) {
            if (callsRunning) {
                throw new Waiting("Stopping", "its cleanup has not finished yet");
            }
            externalMethodsByName.clear();
            cleaningUp = false;
        }
    }
}

package io.davit.operator.runtime.reconcile;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The external work and the tasks of one resource. Only its reconciliations use this class, one at a time. */
final class ExternalState {
    private final OperatorContext<?> operator;
    private final ExternalPlan externalPlan;
    private final Key key;
    private final StateStore store;
    private final Map<String, ExternalMethod> externalMethodsByName = new HashMap<>();
    private final Map<String, TaskMethod> taskMethodsByName = new HashMap<>();
    private boolean cleaningUp;

    ExternalState(OperatorContext<?> operator, HasMetadata resource) {
        this.operator = operator;
        this.externalPlan = operator.externalSupport().plan();
        this.key = Key.of(resource);
        this.store = new StateStore(operator.api(), operator.externalSupport().stateAnnotation(), resource);
    }

    ExternalMethod externalMethodFor(Step step) {
        return externalMethodsByName.computeIfAbsent(
                step.name(), any -> new ExternalMethod(operator, key, step, new ExternalResult(operator, step, store)));
    }

    TaskMethod taskMethodFor(Step step) {
        return taskMethodsByName.computeIfAbsent(step.name(), any -> new TaskMethod(operator, key, step));
    }

    StateStore store() {
        return store;
    }

    /** Makes the {@code @External} methods due. */
    void triggerExternalMethods() {
        externalMethodsByName.values().forEach(ExternalMethod::trigger);
    }

    /** Reads the stored state, and writes what an earlier attempt could not. */
    void load(HasMetadata resource) {
        if (externalPlan.storesState()) {
            store.loadIfNewer(resource.getMetadata());
            store.flush();
        }
    }

    /**
     * Records that the resource has passed its checks. This precedes the finalizer, so a finalizer without a record was
     * added by an earlier release or implementation, which may have begun any of the work.
     */
    void recordChecksPassed(HasMetadata resource) {
        if (!externalPlan.storesState()) {
            return;
        }
        store.update(state -> {
            if (hasFinalizerWithoutState(resource)) {
                markAllStepsStarted(state, resource);
            }
            state.resetFinishedCleanups();
        });
    }

    boolean hasFinalizerWithoutState(HasMetadata resource) {
        return !store.currentState().isPersisted()
                && operator.finalizer().isPresentOn(resource)
                && operator.externalSupport().stateAnnotation().rawValue(resource.getMetadata()) == null;
    }

    private void markAllStepsStarted(StateRecord state, HasMetadata resource) {
        externalPlan
                .stepsWithStoredState()
                .forEach(step -> state.markStarted(
                        step.stateKey(), resource.getMetadata().getUid()));
    }

    /** Ends the retry delays of earlier calls, which must not delay a deletion. */
    void beginCleanup() {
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
    void abortCleanup() {
        if (cleaningUp) {
            if (operator.backgroundWork().activeCallsFor(key).findAny().isPresent()) {
                throw new Waiting("Stopping", "its cleanup has not finished yet");
            }
            externalMethodsByName.clear();
            cleaningUp = false;
        }
    }

    /** Returns the resource as the last write of the state left it, unless another client has changed it too. */
    <P extends HasMetadata> P withLatestState(P resource) {
        ObjectMeta before = resource.getMetadata();
        return store.findNewerVersion(resource)
                .filter(written -> Objects.equals(
                                before.getGeneration(), written.getMetadata().getGeneration())
                        && Objects.equals(
                                before.getDeletionTimestamp(),
                                written.getMetadata().getDeletionTimestamp())
                        && Objects.equals(
                                before.getLabels(), written.getMetadata().getLabels())
                        && StateAnnotation.annotationsWithoutState(before)
                                .equals(StateAnnotation.annotationsWithoutState(written.getMetadata()))
                        && operator.statusWriter()
                                .storedConditions(resource)
                                .equals(operator.statusWriter().storedConditions(written)))
                .orElse(resource);
    }
}

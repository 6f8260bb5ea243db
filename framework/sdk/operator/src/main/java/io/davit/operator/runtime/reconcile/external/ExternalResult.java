package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.ExternalIdentity;
import io.davit.operator.Stalled;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The intent and the result of one method for one resource: in memory, and in the resource if the plan requires it. */
final class ExternalResult {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalResult.class);
    private static final String EXTERNAL_NAME_ANNOTATION = "davit.io/external-name";

    private final OperatorPlan plan;
    private final ExternalPlan externalPlan;
    private final Step step;
    private final StateStore stateStore;
    private volatile @Nullable Object returnedValue;
    private volatile boolean resultPersistFailed;
    private boolean callStartPersisted;

    ExternalResult(OperatorPlan plan, ExternalPlan externalPlan, Step step, StateStore stateStore) {
        this.plan = plan;
        this.externalPlan = externalPlan;
        this.step = step;
        this.stateStore = stateStore;
    }

    /** Stores that the method is about to be called. */
    void persistCallStart(HasMetadata resource) {
        if (externalPlan.hasStoredState(step)) {
            stateStore.update(state -> {
                state.markStarted(step.stateKey(), resource.getMetadata().getUid());
                if (!callStartPersisted
                        && step.hasPreviousResultParameter()
                        && state.result(step.stateKey()).isEmpty()) {
                    // The cache may lack the result that another replica has stored, in which case this write
                    // conflicts.
                    state.incrementRevision();
                }
            });
            callStartPersisted = true;
        }
    }

    /** Returns the arguments with the previous result and the identity filled in. */
    Arguments injectArguments(Arguments arguments) {
        Arguments injected = arguments;
        if (step.hasPreviousResultParameter()) {
            injected = injected.withPreviousResult(
                    lastResult().<List<?>>map(Arguments::asList).orElse(List.of()));
        }
        if (step.hasExternalIdentityParameter()) {
            Step owner = step.role() == Role.CLEANUP
                    ? plan.step(step.cleanupAnnotation().value())
                    : step;
            Optional<String> name = Annotations.get(arguments.resource(), EXTERNAL_NAME_ANNOTATION)
                    .filter(each -> !each.isBlank());
            injected = injected.with(
                    Input.ExternalIdentityInput.class,
                    new ExternalIdentity(stateStore.currentState().idempotencyKey(owner.stateKey()), name));
        }
        return injected;
    }

    /** Stores a result. This runs on the call's thread, so it does not depend on another reconciliation. */
    void recordResult(Object value) {
        returnedValue = value;
        if (!externalPlan.storesResult(step)) {
            return;
        }
        String json = encodeIfStorable(value);
        try {
            stateStore.updateUnconditionally(state -> state.setResult(step.stateKey(), json));
        } catch (StaleObjectException | KubernetesClientException e) {
            LOG.debug("The result of {} is left to the reconciliation to store: {}", step.name(), e.getMessage());
        }
    }

    private @Nullable String encodeIfStorable(Object value) {
        try {
            String json = ResultCodec.encode(plan, step, value);
            stateStore.checkSizeLimit(state -> state.setResult(step.stateKey(), json));
            resultPersistFailed = false;
            return json;
        } catch (Stalled e) {
            resultPersistFailed = true;
            if (step.hasPreviousResultParameter()) {
                throw e;
            }
            LOG.warn("After a restart, the cleanup must call {} again: {}", step.name(), e.getMessage());
            return null;
        }
    }

    /** Returns the result of this replica's last successful call. */
    @Nullable
    Object returnedValue() {
        return returnedValue;
    }

    /** Returns the last result, which may be that of another replica. */
    Optional<Object> lastResult() {
        Optional<String> stored = externalPlan.storesResult(step) && !resultPersistFailed
                ? stateStore.currentState().result(step.stateKey())
                : Optional.empty();
        return stored.map(json -> ResultCodec.decode(plan, step, json)).or(() -> Optional.ofNullable(returnedValue));
    }
}

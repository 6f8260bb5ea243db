package io.davit.operator.runtime.reconcile;

import io.davit.operator.ExternalIdentity;
import io.davit.operator.Stalled;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The intent and the result of one method for one resource: in memory, and in the resource if the plan requires it. */
final class ExternalResult {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalResult.class);
    private static final String EXTERNAL_NAME = "davit.io/external-name";

    private final OperatorPlan plan;
    private final ExternalPlan external;
    private final Step step;
    private final StateStore store;
    private volatile @Nullable Object returnedValue;
    private volatile boolean unstorable;
    private boolean confirmed;
    private boolean rejected;

    ExternalResult(OperatorContext<?> operator, Step step, StateStore store) {
        this.plan = operator.plan();
        this.external = operator.external().plan();
        this.step = step;
        this.store = store;
    }

    /** Stores that the method is about to be called. */
    void recordIntent(HasMetadata resource) {
        if (external.isRecorded(step)) {
            store.update(state -> {
                state.markStarted(step.storedName(), resource.getMetadata().getUid());
                if (!confirmed
                        && step.hasPreviousParameter()
                        && state.result(step.storedName()).isEmpty()) {
                    // The cache may lack the result that another replica has stored, in which case this write
                    // conflicts.
                    state.incrementRevision();
                }
            });
            confirmed = true;
        }
    }

    /** Returns the arguments with the previous result and the identity filled in. */
    Object[] addTo(Object[] arguments) {
        Object[] complete = arguments;
        if (step.hasPreviousParameter()) {
            List<?> previous = lastResult().<List<?>>map(DesiredObjects::asList).orElse(List.of());
            complete = ArgumentResolver.replaceArgument(
                    step,
                    complete,
                    Input.Previous.class,
                    step.resultShape().cardinality() == Shape.Cardinality.LIST
                            ? previous
                            : previous.stream().findFirst());
        }
        if (step.hasIdentityParameter()) {
            Step owner = step.role() == Role.CLEANUP ? plan.step(step.cleanup().value()) : step;
            Optional<String> name =
                    Annotations.get((HasMetadata) arguments[0], EXTERNAL_NAME).filter(each -> !each.isBlank());
            complete = ArgumentResolver.replaceArgument(
                    step,
                    complete,
                    Input.Identity.class,
                    new ExternalIdentity(store.get().idempotencyKey(owner.storedName()), name));
        }
        return complete;
    }

    /** Stores a result. This runs on the call's thread, so it does not depend on another reconciliation. */
    void recordResult(Object value) {
        returnedValue = value;
        if (!external.storesResult(step)) {
            return;
        }
        String json = encode(value);
        try {
            store.updateUnconditionally(state -> state.setResult(step.storedName(), json));
        } catch (StaleObjectException | KubernetesClientException e) {
            LOG.debug("The result of {} is left to the reconciliation to store: {}", step.name(), e.getMessage());
        }
    }

    private @Nullable String encode(Object value) {
        try {
            String json = ResultCodec.encode(plan, step, value);
            store.requireCapacity(state -> state.setResult(step.storedName(), json));
            unstorable = false;
            return json;
        } catch (Stalled e) {
            unstorable = true;
            if (step.hasPreviousParameter()) {
                throw e;
            }
            LOG.warn("After a restart, the cleanup must call {} again: {}", step.name(), e.getMessage());
            return null;
        }
    }

    /** Returns the result of this replica's last successful call. */
    Object returnedValue() {
        return Objects.requireNonNull(returnedValue);
    }

    /** Returns the last result, which may be that of another replica. */
    Optional<Object> lastResult() {
        Optional<String> stored =
                external.storesResult(step) && !unstorable ? store.get().result(step.storedName()) : Optional.empty();
        return stored.map(json -> ResultCodec.decode(plan, step, json)).or(() -> Optional.ofNullable(returnedValue));
    }

    /** Returns whether the last call rejected its arguments, so that repeating it cannot yield a result. */
    boolean isRejected() {
        return rejected;
    }

    void setRejected(boolean rejected) {
        this.rejected = rejected;
    }
}

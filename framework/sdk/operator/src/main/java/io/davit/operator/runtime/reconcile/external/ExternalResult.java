package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.ExternalIdentity;
import io.davit.operator.Gone;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.ArgumentDigest;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final Supplier<String> lastRewind;
    private volatile @Nullable Object returnedValue;

    /** The idempotency key of the entry whose last result could not be stored. */
    private volatile @Nullable String unstoredResultKey;

    private boolean callStartPersisted;

    ExternalResult(
            OperatorPlan plan,
            ExternalPlan externalPlan,
            Step step,
            StateStore stateStore,
            Supplier<String> lastRewind) {
        this.plan = plan;
        this.externalPlan = externalPlan;
        this.step = step;
        this.stateStore = stateStore;
        this.lastRewind = lastRewind;
    }

    /** The entry for which a call was made. An administrator may forget it before the call ends. */
    record Intent(String uid, String idempotencyKey, String rewind, OptionalLong arguments) {}

    /** Returns a hash of what makes the method due when it changes. */
    long digest(ApiClient api, Arguments arguments) {
        long resets = step.role() == Role.EXTERNAL ? stateStore.currentState().resetCount() : 0;
        return resets + ArgumentDigest.compute(api, withoutStamps(arguments));
    }

    /** Returns the hash that is stored with the result, if that can stand in for a call. */
    OptionalLong storedDigest(ApiClient api, Arguments arguments) {
        return externalPlan.sharesStoredResult(step)
                ? OptionalLong.of(ArgumentDigest.computeForStorage(api, withoutStamps(arguments)))
                : OptionalLong.empty();
    }

    private Arguments withoutStamps(Arguments arguments) {
        return arguments.with(Input.Resource.class, stateStore.withoutStamps(arguments.resource()));
    }

    /** Returns the stored result if it is that of these arguments. */
    Optional<Object> findResultFor(ApiClient api, Arguments arguments) {
        OptionalLong digest = storedDigest(api, arguments);
        return digest.isPresent() && stateStore.currentState().hasResultFor(step.stateKey(), digest.getAsLong())
                ? lastResult()
                : Optional.empty();
    }

    /** Stores that the method is about to be called. */
    Intent persistCallStart(HasMetadata resource, OptionalLong arguments) {
        String rewind = lastRewind.get();
        if (step.role() == Role.CLEANUP) {
            persistCleanupStart();
        } else if (externalPlan.hasStoredState(step) && !externalPlan.needsStoredValue(step) && !stateStore.isKnown()) {
            stateStore.noteUnrecordedCalls(List.of(step.stateKey()));
        } else if (externalPlan.hasStoredState(step)) {
            stateStore.update(state -> {
                if (!state.hasStarted(step.stateKey())) {
                    state.markStarted(step.stateKey(), resource.getMetadata().getUid());
                    state.confirmSinceRewind(step.stateKey(), rewind);
                }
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
        return new Intent(
                resource.getMetadata().getUid(),
                stateStore.currentState().idempotencyKey(step.stateKey()),
                rewind,
                arguments);
    }

    private void persistCleanupStart() {
        List<String> undone = externalPlan.stepsUndoneBy(step).stream()
                .filter(externalPlan::needsStoredValue)
                .map(Step::stateKey)
                .toList();
        if (!undone.isEmpty() && stateStore.isKnown()) {
            stateStore.update(state -> undone.forEach(state::markCleanupStarted));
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
            StateRecord state = stateStore.currentState();
            injected = injected.with(
                    Input.ExternalIdentityInput.class,
                    new ExternalIdentity(
                            state.idempotencyKey(owner.stateKey()),
                            name,
                            step.role() == Role.EXTERNAL && isRestored(arguments.resource())));
        }
        return injected;
    }

    /** Returns whether the method's work may have been deleted. */
    boolean isRestored(HasMetadata resource) {
        StateRecord state = stateStore.currentState();
        return state.isRestored(step.stateKey(), resource.getMetadata().getUid())
                || state.predatesRewind(step.stateKey(), lastRewind.get());
    }

    /** Stores a result. This runs on the call's thread, so it does not depend on another reconciliation. */
    void recordResult(Intent intent, Object value) {
        returnedValue = value;
        if (step.role() != Role.EXTERNAL || !externalPlan.needsStoredValue(step)) {
            return;
        }
        String json = externalPlan.storesResult(step) ? encodeIfStorable(intent, value) : null;
        updateEntry(intent, state -> {
            state.confirm(step.stateKey(), intent.uid());
            state.confirmSinceRewind(step.stateKey(), intent.rewind());
            if (externalPlan.storesResult(step)) {
                state.setResult(step.stateKey(), json);
                intent.arguments().ifPresent(digest -> state.setArguments(step.stateKey(), digest));
            }
        });
    }

    /** Discards the entry, and returns the call's failure. Only a discarded result permits a retry without backoff. */
    RuntimeException recordGone(Intent intent, Gone gone) {
        if (!externalPlan.hasStoredState(step)) {
            return gone;
        }
        boolean hadResult = stateStore.currentState().result(step.stateKey()).isPresent();
        returnedValue = null;
        updateEntry(intent, state -> state.discardGone(step.stateKey()));
        Waiting retry = new Waiting("Gone", String.valueOf(gone.getMessage()));
        return hadResult ? retry.retryAfter(Duration.ZERO) : retry;
    }

    private void updateEntry(Intent intent, Consumer<StateRecord> change) {
        try {
            stateStore.updateUnconditionally(state -> {
                if (state.idempotencyKey(step.stateKey()).equals(intent.idempotencyKey())) {
                    change.accept(state);
                }
            });
        } catch (StaleObjectException | KubernetesClientException e) {
            LOG.debug("The result of {} is left to the reconciliation to store: {}", step.name(), e.getMessage());
        }
    }

    private @Nullable String encodeIfStorable(Intent intent, Object value) {
        try {
            String json = ResultCodec.encode(plan, step, value);
            stateStore.checkSizeLimit(state -> state.setResult(step.stateKey(), json));
            unstoredResultKey = null;
            return json;
        } catch (Stalled e) {
            unstoredResultKey = intent.idempotencyKey();
            if (step.hasPreviousResultParameter()) {
                updateEntry(intent, state -> state.markResultUnstorable(step.stateKey()));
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
        StateRecord state = stateStore.currentState();
        return externalPlan.storesResult(step)
                        && !state.idempotencyKey(step.stateKey()).equals(unstoredResultKey)
                ? state.result(step.stateKey()).flatMap(json -> ResultCodec.decode(plan, step, json))
                : Optional.ofNullable(returnedValue);
    }
}

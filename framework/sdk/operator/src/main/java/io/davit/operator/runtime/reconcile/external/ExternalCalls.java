package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.Gone;
import io.davit.operator.Progress;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.call.CallLimiter;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Priority;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Slot;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Optional;

/** Starts the calls of an operator's {@code @External} and {@code @Cleanup} methods. */
public record ExternalCalls(
        MethodInvoker invoker,
        BackgroundWork backgroundWork,
        CallLimiter limiter,
        StatusReader statusReader,
        ApiClient api) {

    ExternalPhase.Inputs inputsOf(Arguments arguments, ExternalResult result) {
        Long generation = arguments.resource() instanceof CustomResource<?, ?> custom
                ? custom.getMetadata().getGeneration()
                : null;
        return new ExternalPhase.Inputs(result.digest(api, arguments), generation);
    }

    /** Returns the state of a call that has outlived the in-memory state of its resource. */
    CallState stateOfEarlierCall(Arguments arguments) {
        return backgroundWork.isRunning(Key.of(arguments.resource()), arguments.step())
                ? new CallState.Stopping(false)
                : CallState.NONE;
    }

    /** Returns a slot unless the call must wait. Deleted resources have slots of their own, which no resync can occupy. */
    Optional<Slot> tryAcquire(Arguments arguments, Priority priority) {
        Step step = arguments.step();
        Key resource = Key.of(arguments.resource());
        if (step.role() == Role.CLEANUP) {
            String undone = step.cleanupAnnotation().value();
            return tryAcquireForCleanup(undone.isEmpty() ? step.name() : undone, step, resource);
        }
        if (step.externalAnnotation().endless()) {
            return Optional.of(() -> {});
        }
        // A call for a deleted resource finds what its cleanup needs.
        return arguments.resource().isMarkedForDeletion()
                ? tryAcquireForCleanup(step.name(), step, resource)
                : limiter.tryAcquire(step.name(), step.name(), resource, priority);
    }

    private Optional<Slot> tryAcquireForCleanup(String undone, Step step, Key resource) {
        return limiter.tryAcquire("cleanup of " + undone, step.name(), resource, Priority.CHANGE);
    }

    /** Stores the intent, and then starts the call, which stores its result and releases the slot. */
    Call start(Arguments arguments, ExternalResult result, Slot slot) {
        try {
            ExternalResult.Intent intent =
                    result.persistCallStart(arguments.resource(), result.storedDigest(api, arguments));
            return backgroundWork.startCall(result.injectArguments(arguments), (call, injected) -> {
                try {
                    return invoke(call, injected, result, intent);
                } finally {
                    slot.release();
                }
            });
        } catch (RuntimeException | Error e) {
            slot.release();
            throw e;
        }
    }

    private Object invoke(Call call, Arguments arguments, ExternalResult result, ExternalResult.Intent intent)
            throws Exception {
        Progress<Object> progress = call::reportProgress;
        Object value;
        try {
            value = invoker.callForValue(arguments.with(Input.Progress.class, progress));
        } catch (Gone gone) {
            throw result.recordGone(intent, gone);
        }
        // An interrupted background method returns early. Any other late result identifies what was created.
        if (!call.isInterrupted() || !arguments.step().runsInBackground()) {
            Thread.interrupted();
            result.recordResult(intent, value);
        }
        return value;
    }
}

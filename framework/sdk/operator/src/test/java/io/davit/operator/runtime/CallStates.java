package io.davit.operator.runtime;

import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.time.Instant;

/** Creates the {@link CallState}s of table tests. */
public final class CallStates {
    private CallStates() {}

    /** @param name a state, or the type of a failure */
    public static CallState named(String name) {
        return switch (name) {
            case "None" -> CallState.NONE;
            case "Running" -> new CallState.Running(false, null);
            case "Reported" -> new CallState.Running(true, null);
            case "Stopping" -> new CallState.Stopping(false);
            case "TimingOut" -> new CallState.Stopping(true);
            case "Returned" -> new CallState.Returned(Requeue.NEVER);
            case "Scheduled" -> new CallState.Returned(Requeue.at(Instant.ofEpochSecond(120)));
            case "Interrupted" -> new CallState.Interrupted();
            default ->
                new CallState.Failed(
                        new Failure(
                                Failure.Type.valueOf(name),
                                new Problem(null, Severity.FAILED, "Thrown", ""),
                                name.equals("STALLED") ? Requeue.NEVER : Requeue.WITH_BACKOFF),
                        Instant.EPOCH,
                        Requeue.NEVER);
        };
    }
}

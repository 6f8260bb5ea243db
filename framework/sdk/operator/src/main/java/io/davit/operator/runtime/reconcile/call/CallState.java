package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Requeue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A snapshot of a {@link Call}, on which decisions are based. */
public sealed interface CallState {
    CallState NONE = new None();

    /** The thread has not ended. */
    sealed interface Active extends CallState {}

    /** There is no call. */
    record None() implements CallState {}

    /** @param reported whether the method has reported an intermediate result */
    record Running(boolean reported, @Nullable Instant deadline) implements Active {}

    /** The thread was interrupted, and has not ended yet. */
    record Stopping(boolean timedOut) implements Active {}

    /** @param next the time for which the method waits with {@code Now.reached} */
    record Returned(Requeue next) implements CallState {}

    /** The method threw an exception or timed out. */
    record Failed(Failure failure, Instant time, Requeue next) implements CallState {}

    /** The call was interrupted, so its effect is unknown. */
    record Interrupted() implements CallState {}
}

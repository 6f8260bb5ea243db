package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.runtime.reconcile.call.CallFailure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a replica knows about the calls of one {@code @External} or {@code @Cleanup} method for one resource. */
public sealed interface ExternalPhase {
    ExternalPhase INITIAL = new Idle(new NoOutcome(), false);

    LastCall last();

    /** Returns whether a call is due even if its inputs are unchanged. */
    boolean triggered();

    /** No call is running. */
    record Idle(LastCall last, boolean triggered) implements ExternalPhase {}

    /** A call was started, and its end has not been seen. */
    record Calling(Inputs inputs, Instant startTime, LastCall last, boolean triggered) implements ExternalPhase {}

    /** What a call depends on. */
    record Inputs(long digest, @Nullable Long generation) {}

    /** The last call that ended. */
    sealed interface LastCall {}

    /** There was none, or it was interrupted. */
    record NoOutcome() implements LastCall {}

    /**
     * @param dueAt when the method is called again, or null for never
     * @param resyncAt the next resync, before which the method may be due for a time that it waits for
     */
    record Succeeded(Inputs inputs, @Nullable Instant dueAt, Instant resyncAt) implements LastCall {}

    /** @param expiresAt when a reconciliation may repeat a call for which no retry is scheduled */
    record Failed(Inputs inputs, CallFailure failure, Instant expiresAt) implements LastCall {}
}

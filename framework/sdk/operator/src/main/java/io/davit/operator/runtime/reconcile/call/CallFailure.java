package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, which is reported until the method is called again.
 *
 * @param consecutiveCount the number of consecutive failures
 * @param retryAt null if a retry cannot succeed
 */
public record CallFailure(
        Failure.Type type,
        Problem problem,
        int consecutiveCount,
        @Nullable Instant retryAt) {

    /**
     * Schedules the retry after {@code now}, so that the failure is reported at least once.
     *
     * @param backoff returns the delay after a failure that follows this many others
     */
    public static CallFailure of(
            CallState.Failed call, @Nullable CallFailure previous, IntFunction<Duration> backoff, Instant now) {
        int before = previous == null ? 0 : previous.consecutiveCount();
        Failure failure = call.failure();
        Instant due = failure.retry()
                .and(call.next())
                .dueAt(call.time().isAfter(now) ? call.time() : now, backoff.apply(before));
        return new CallFailure(
                failure.type(),
                failure.problem(),
                before + 1,
                due == null || due.isAfter(now) ? due : now.plusMillis(1));
    }

    public boolean isRetryDue(Instant now) {
        return retryAt != null && !now.isBefore(retryAt);
    }

    public StepOutcome outcome() {
        return StepOutcome.unavailable(problem).and(Requeue.at(retryAt));
    }
}

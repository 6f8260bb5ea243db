package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, which is reported until the method is called again.
 *
 * @param consecutiveCount the number of consecutive failures
 * @param retryAt null if a retry cannot succeed
 */
record CallFailure(
        Problem problem, int consecutiveCount, @Nullable Instant retryAt) {
    private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(1);

    static CallFailure of(
            OperatorContext<?> operator, Key key, Step step, Exception thrown, @Nullable CallFailure previous) {
        Problems problems = new Problems(operator.kind().describe(key.namespace(), key.name()));
        Problem problem = problems.addException(step.name(), thrown);
        int before = previous == null ? 0 : previous.consecutiveCount();
        Optional<Duration> delay = problems.shouldRetry()
                ? Optional.of(operator.externalSupport().backoff().delayAfter(before))
                : problems.retryAfter();
        return new CallFailure(
                problem,
                before + 1,
                delay.map(each -> operator.clock().now().plus(each.isPositive() ? each : MIN_RETRY_DELAY))
                        .orElse(null));
    }

    /** Returns whether to retry now, and otherwise schedules a reconciliation for the retry. */
    boolean isRetryDue(Now now) {
        return retryAt != null && now.reached(retryAt);
    }
}

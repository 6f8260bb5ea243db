package io.davit.copies;

import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Retries transient failures with backoff, until an hour after the resource was created or the operator started. */
public final class RetryPolicy {

    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final Duration SHORTEST = Duration.ofSeconds(10);

    private RetryPolicy() {}

    /**
     * Makes one attempt.
     *
     * @param began when this operator started; earlier time does not count toward the deadline
     * @param given maps a permanent failure to the result
     * @throws Waiting if a retry may succeed
     */
    public static <T> T of(
            HasMetadata resource, Instant began, Instant now, Callable<T> work, Function<FailureCause, T> given) {
        try {
            return work.call();
        } catch (Exception e) {
            FailureCause failureCause = FailureCause.of(e);
            if (e instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
                // The operator is shutting down or has lost its Lease, so the work has not failed.
                throw new Waiting("Interrupted", failureCause.message());
            }
            Instant made = Instant.parse(resource.getMetadata().getCreationTimestamp());
            Instant since = made.isAfter(began) ? made : began;
            if (!failureCause.passes() || now.isAfter(since.plus(PATIENCE))) {
                failureCause.logFailure(resource);
                return given.apply(failureCause);
            }
            throw failureCause.retry(resource).retryAfter(pause(Duration.between(since, now)));
        }
    }

    private static Duration pause(Duration since) {
        Duration half = since.dividedBy(2);
        return half.compareTo(SHORTEST) < 0 ? SHORTEST : half;
    }
}

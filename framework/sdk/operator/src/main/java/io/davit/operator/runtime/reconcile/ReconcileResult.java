package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one reconciliation.
 *
 * @param updatedResource the resource, if it was written
 * @param requeueAt the time of a scheduled requeue
 * @param shouldRetry whether to retry with backoff
 * @param retryAfter the explicit retry delay, if any
 * @param callRetryCount the number of calls that failed and are retried on their own schedule
 */
record ReconcileResult<P extends HasMetadata>(
        @Nullable P updatedResource,
        Map<String, String> observedArguments,
        List<Action> actions,
        List<Problem> problems,
        @Nullable Instant requeueAt,
        boolean shouldRetry,
        @Nullable Duration retryAfter,
        int callRetryCount) {
    static <P extends HasMetadata> ReconcileResult<P> of(
            @Nullable P updated, Map<String, String> observed, List<Action> actions, Problems problems, Now now) {
        return new ReconcileResult<>(
                updated,
                observed,
                actions,
                List.copyOf(problems.list()),
                now.next().orElse(null),
                problems.shouldRetry(),
                problems.retryAfter().orElse(null),
                problems.callRetryCount());
    }
}

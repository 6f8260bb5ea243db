package io.davit.operator.runtime.reconcile;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.apply.WriteLoopException;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the problems of one reconciliation and decides when to retry. */
final class Problems {

    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    private static final Duration WRITE_LOOP_RETRY_DELAY = Duration.ofMinutes(10);

    private final String resourceDescription;
    private final List<Problem> problems = new ArrayList<>();
    private @Nullable Duration retryAfter;
    private boolean retryWithBackoff;
    private int callRetryCount;

    Problems(String resourceDescription) {
        this.resourceDescription = resourceDescription;
    }

    List<Problem> list() {
        return problems;
    }

    void add(Problem problem) {
        problems.add(problem);
    }

    /** Adds a problem that a retry may solve. */
    void addRetryable(Problem problem) {
        retryWithBackoff = true;
        problems.add(problem);
    }

    /** Counts a failed call that is retried on its own schedule. */
    void incrementCallRetryCount() {
        callRetryCount++;
    }

    int callRetryCount() {
        return callRetryCount;
    }

    /** Returns whether to retry with backoff. */
    boolean shouldRetry() {
        return retryWithBackoff;
    }

    /** Returns the explicit retry delay, if a method requested one. */
    Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** Records an exception from a method or from applying its result. */
    Problem addException(String method, Exception thrown) {
        Problem problem = switch (thrown) {
            case ArgumentResolver.UnresolvedArgumentException unresolved -> unresolved.problem();
            case Waiting waiting -> {
                waiting.retryAfter().ifPresentOrElse(this::requeueAfter, () -> retryWithBackoff = true);
                yield new Problem(method, Severity.WAITING, waiting.reason(), messageOf(waiting));
            }
            case Stalled stalled -> new Problem(method, Severity.STALLED, stalled.reason(), messageOf(stalled));
            case WriteLoopException loop -> {
                requeueAfter(WRITE_LOOP_RETRY_DELAY);
                yield new Problem(method, Severity.STALLED, "WriteLoop", messageOf(loop));
            }
            case StaleObjectException conflict -> {
                retryWithBackoff = true;
                yield new Problem(method, Severity.FAILED, "Conflict", messageOf(conflict) + ", on every attempt");
            }
            case InvalidResultException unusable -> {
                retryWithBackoff = true;
                yield new Problem(method, Severity.FAILED, "InvalidResult", messageOf(unusable));
            }
            case KubernetesClientException rejection -> {
                retryWithBackoff = true;
                String reason = rejection.getStatus() == null
                        ? null
                        : rejection.getStatus().getReason();
                yield new Problem(
                        method,
                        Severity.FAILED,
                        reason == null || reason.isEmpty() ? "ApiError" : reason,
                        // fabric8's own message dumps the whole Status.
                        rejection.getStatus() == null || rejection.getStatus().getMessage() == null
                                ? Causes.describe(rejection)
                                : rejection.getStatus().getMessage());
            }
            default -> {
                retryWithBackoff = true;
                Throwable cause =
                        thrown instanceof MethodError && thrown.getCause() != null ? thrown.getCause() : thrown;
                CredentialRedactor.logRedactedWarning(LOG, resourceDescription + ": " + method + " failed", cause);
                yield new Problem(method, Severity.FAILED, "Failed", Causes.describeWithType(cause));
            }
        };
        // Methods that wait for the same cause report it only once.
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
        return problem;
    }

    private void requeueAfter(Duration time) {
        retryAfter = retryAfter == null || time.compareTo(retryAfter) < 0 ? time : retryAfter;
    }

    private static String messageOf(Throwable thrown) {
        return thrown.getMessage() == null ? Causes.describe(thrown) : thrown.getMessage();
    }
}

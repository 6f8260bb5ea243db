package io.davit.locations;

import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryListener;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.core.retry.Retryable;

/**
 * Repeats one step of a backup or restore after a short disruption, such as a restart of the API server, the object
 * store or a data mover, so that the other steps need not be repeated.
 */
public final class Disruptions {

    /** The reason of a failure that says nothing about the work itself. */
    public static final String DISRUPTED_REASON = "Disrupted";

    private static final Logger LOG = LoggerFactory.getLogger(Disruptions.class);
    private static final int MAX_RETRIES = 5;

    private static final RetryListener FAIL_WHEN_INTERRUPTED = new RetryListener() {
        @Override
        public void onRetryPolicyInterruption(RetryPolicy policy, Retryable<?> step, RetryException failure) {
            throw new BackupException("Interrupted", "interrupted while waiting to retry", failure);
        }
    };

    /** Work that can be repeated. */
    public interface Step<T, E extends Exception> {
        T run() throws E;
    }

    private Disruptions() {}

    /** Returns whether the failure, or one of its causes, is a disruption. */
    public static boolean isDisruption(Throwable failure) {
        return switch (failure) {
            case ConnectionLostException _ -> true;
            case RepositoryException store -> store.reason() == RepositoryException.Reason.Unavailable;
            // A webhook that is down affects only some objects, and may itself be waiting to be restored.
            case KubernetesClientException api ->
                (api.getCode() <= 0 || api.getCode() >= 429 || FailureCause.isRbacDenial(api))
                        && !FailureCause.describe(api).contains("failed calling webhook");
            case BackupException backup when backup.reason().equals(DISRUPTED_REASON) -> true;
            default -> failure.getCause() != null && isDisruption(failure.getCause());
        };
    }

    /** Runs the step, with exponential backoff for half a minute of disruptions. */
    public static <T, E extends Exception> T retry(Step<T, E> step) throws E {
        return retry(step, () -> true);
    }

    /** @param repeatable whether the step can still be repeated after a failure */
    public static <T, E extends Exception> T retry(Step<T, E> step, BooleanSupplier repeatable) throws E {
        return retry(
                RetryPolicy.builder()
                        .maxRetries(MAX_RETRIES)
                        .delay(Duration.ofSeconds(1))
                        .multiplier(2)
                        .predicate(failure -> isRetryable(failure, repeatable))
                        .build(),
                step);
    }

    /** Runs the step for as long as the policy allows, and throws its last failure. */
    @SuppressWarnings("unchecked") // The step throws no other checked exception.
    public static <T, E extends Exception> T retry(RetryPolicy policy, Step<T, E> step) throws E {
        RetryTemplate template = new RetryTemplate(policy);
        template.setRetryListener(FAIL_WHEN_INTERRUPTED);
        try {
            return template.execute(step::run);
        } catch (RetryException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (E) e.getCause();
        }
    }

    private static boolean isRetryable(Throwable failure, BooleanSupplier repeatable) {
        if (failure instanceof Exception e
                && !Thread.currentThread().isInterrupted()
                && isDisruption(e)
                && repeatable.getAsBoolean()) {
            LOG.info("A step was disrupted: {}", FailureCause.describe(e));
            return true;
        }
        return false;
    }
}

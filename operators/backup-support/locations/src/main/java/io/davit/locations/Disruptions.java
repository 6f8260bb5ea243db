package io.davit.locations;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats one step of a backup or restore after a short disruption, such as a restart of the API server, the object
 * store or a data mover, so that the other steps need not be repeated.
 */
public final class Disruptions {

    /** The reason of a failure that says nothing about the work itself. */
    public static final String DISRUPTED_REASON = "Disrupted";

    private static final Logger LOG = LoggerFactory.getLogger(Disruptions.class);
    private static final int MAX_RETRIES = 5;
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(16));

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
        for (int retries = 0; ; retries++) {
            try {
                return step.run();
            } catch (Exception e) {
                if (retries == MAX_RETRIES
                        || Thread.currentThread().isInterrupted()
                        || !isDisruption(e)
                        || !repeatable.getAsBoolean()) {
                    throw e;
                }
                LOG.info("Retrying after a disruption: {}", FailureCause.describe(e));
            }
            try {
                Thread.sleep(BACKOFF.delayAfter(retries));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BackupException("Interrupted", "interrupted while waiting to retry", e);
            }
        }
    }
}

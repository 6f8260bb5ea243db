package io.davit.locations;

import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.client.StandardStatus;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cause of a failed backup or restore.
 *
 * @param reason the condition reason
 * @param retryable whether the failure is transient, so that a retry may succeed
 */
public record FailureCause(String reason, String message, boolean retryable) {

    private static final Logger LOG = LoggerFactory.getLogger(FailureCause.class);

    private static final Set<String> RETRYABLE_REASONS = Set.of(
            "CommandFailed",
            Disruptions.DISRUPTED_REASON,
            "Interrupted",
            "NoReadyPod",
            "NotAllowed",
            "PodNotStarted",
            "SnapshotFailed",
            "StillDeleting");

    /** The retryable status codes other than server errors: a conflict and an expired continue token. */
    private static final Set<Integer> RETRYABLE_CODES = Set.of(409, 410);

    public static FailureCause of(Exception thrown) {
        String message = describe(thrown);
        return switch (thrown) {
            case RepositoryException repository ->
                new FailureCause(repository.reason().name(), message, isRetryable(repository.reason()));
            case BackupException backup ->
                new FailureCause(backup.reason(), message, RETRYABLE_REASONS.contains(backup.reason()));
            case Waiting waiting -> new FailureCause(waiting.reason(), message, true);
            case Stalled stalled -> new FailureCause(stalled.reason(), message, false);
            case KubernetesClientException rejection ->
                new FailureCause(
                        rejection.getCode() == 403 ? "Forbidden" : "ApiError",
                        message,
                        rejection.getCode() < 400
                                || rejection.getCode() >= 429
                                || RETRYABLE_CODES.contains(rejection.getCode())
                                || isRbacDenial(rejection));
            default -> new FailureCause("Failed", thrown.getClass().getSimpleName() + ": " + message, true);
        };
    }

    /**
     * Returns an exception's message for users. For a rejected request, this is only the API server's message, without
     * the client's dump of the Status.
     */
    public static String describe(Exception thrown) {
        String message = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
        if (!(thrown instanceof KubernetesClientException)) {
            return message;
        }
        Throwable root = thrown;
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof KubernetesClientException rejected
                    && rejected.getStatus() != null
                    && rejected.getStatus().getMessage() != null) {
                return rejected.getStatus().getMessage();
            }
            root = each;
        }
        return root.getMessage() == null || message.contains(root.getMessage())
                ? message
                : message + " " + root.getMessage();
    }

    /**
     * Returns the exception that requeues the resource, and logs a warning unless its conditions already report the
     * same failure.
     */
    public Waiting toRequeueException(HasMetadata resource) {
        boolean alreadyReported = StandardStatus.of(resource).conditions().stream()
                .anyMatch(each -> String.valueOf(each.getMessage()).contains(message));
        if (!alreadyReported) {
            LOG.warn("{} will be retried ({}): {}", Resources.describe(resource), reason, message);
        }
        return new Waiting(reason, message);
    }

    /** Logs that the resource has failed permanently. */
    public void logFailure(HasMetadata resource) {
        LOG.warn("{} failed ({}): {}", Resources.describe(resource), reason, message);
    }

    /** A permission can be granted later, and an API server that has just started denies all until it has read them. */
    static boolean isRbacDenial(KubernetesClientException failure) {
        return failure.getCode() == 403 && describe(failure).matches("(?s).* cannot \\w+ (resource|path) \".*");
    }

    private static boolean isRetryable(RepositoryException.Reason reason) {
        return switch (reason) {
            case NoSpace, Unavailable, Abandoned -> true;
            case WrongKey, Damaged, Missing, Exists, Ambiguous, Denied -> false;
        };
    }
}

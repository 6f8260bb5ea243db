package io.davit.storage.etcd.connection;

import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Classifies failed etcd calls. etcd identifies most errors only by their status message.
 *
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/api/v3rpc/rpctypes/error.go">etcd's errors</a>
 */
enum EtcdErrorKind {
    /** The revision has been compacted. */
    COMPACTED,
    /** The revision does not exist yet. */
    FUTURE_REVISION,
    /** The database has reached its quota: only reads and deletions work. Writes that were committed before the alarm are applied despite the error. */
    NO_SPACE,
    BUSY,
    TOO_LARGE,
    /** The client has rejected the response. */
    RESPONSE_TOO_LARGE,
    /** The request was not applied, and may succeed later or on another member. */
    NOT_APPLIED,
    /** There was no response, so the request may have been applied. */
    NO_RESPONSE,
    REJECTED;

    private static final String QUOTA_REACHED_MESSAGE =
            "etcd is full: it accepts only deletions until its history is compacted, its members are"
                    + " defragmented and the alarm is disarmed (etcdctl defrag, etcdctl alarm disarm)";

    static EtcdErrorKind classify(StatusRuntimeException e) {
        Status status = e.getStatus();
        if (Member.isRejectedByLearner(status)) {
            return NOT_APPLIED;
        }
        String description = status.getDescription() == null ? "" : status.getDescription();
        return switch (status.getCode()) {
            case OUT_OF_RANGE -> description.contains("compacted") ? COMPACTED : FUTURE_REVISION;
            case RESOURCE_EXHAUSTED ->
                description.contains("space exceeded")
                        ? NO_SPACE
                        : description.contains("larger than max")
                                ? TOO_LARGE
                                : description.contains("exceeds maximum size") ? RESPONSE_TOO_LARGE : BUSY;
            case INVALID_ARGUMENT -> description.contains("too large") ? TOO_LARGE : REJECTED;
            case UNAVAILABLE ->
                // A cluster reports itself unhealthy for a few seconds after a membership change.
                description.contains("no leader")
                                || description.contains("unhealthy cluster")
                                || isConnectFailure(status.getCause())
                        ? NOT_APPLIED
                        : NO_RESPONSE;
            case DEADLINE_EXCEEDED, CANCELLED, UNKNOWN, INTERNAL, ABORTED -> NO_RESPONSE;
            default -> REJECTED;
        };
    }

    /** Returns whether a read should be retried. */
    boolean isRetriable() {
        return this == NOT_APPLIED || this == NO_RESPONSE;
    }

    StoreException toStoreException(URI member, StatusRuntimeException e, boolean write) {
        String reason = Member.describe(e.getStatus());
        return switch (this) {
            case COMPACTED, FUTURE_REVISION -> new RevisionRefusedException(this == COMPACTED, e);
            case NO_SPACE ->
                write
                        ? UnknownOutcomeException.ambiguousError(QUOTA_REACHED_MESSAGE, e)
                        : new StoreException(QUOTA_REACHED_MESSAGE, e);
            case BUSY -> UnavailableException.overloaded("etcd is overloaded: try again (" + reason + ")", e);
            case TOO_LARGE -> new StoreException("the value exceeds etcd's --max-request-bytes", e);
            case RESPONSE_TOO_LARGE -> new ResponseTooLargeException(e);
            case NOT_APPLIED -> UnavailableException.unreachable(unreachableMessage(member, reason), e);
            case NO_RESPONSE ->
                write
                        ? new UnknownOutcomeException(
                                "the etcd write timed out and may have been applied: read the object before you retry ("
                                        + reason + ")",
                                e)
                        : UnavailableException.unreachable(unreachableMessage(member, reason), e);
            case REJECTED -> new StoreException("etcd at " + member + " rejected the request: " + reason, e);
        };
    }

    private static String unreachableMessage(URI member, String reason) {
        return "etcd is not responding at " + member + ": " + reason;
    }

    private static boolean isConnectFailure(@Nullable Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof ConnectException
                    || each instanceof UnknownHostException
                    || each instanceof NoRouteToHostException
                    || each instanceof SSLHandshakeException) {
                return true;
            }
        }
        return false;
    }
}

package io.davit.apiserver.status;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.storage.InvalidKeyException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds {@code Status} objects. This is the only place where an {@link ApiException} is converted to its wire format.
 *
 * @see <a
 *     href="https://github.com/kubernetes/community/blob/master/contributors/devel/sig-architecture/api-conventions.md#response-status-kind">API
 *     conventions, response status kind</a>
 */
public final class Statuses {

    /** The response body for unknown paths, sent as {@code text/plain; charset=utf-8}. */
    public static final String PAGE_NOT_FOUND_BODY = "404 page not found\n";

    /** The details of a transient error: retry after one second. */
    private static final Details RETRY_AFTER_DETAILS = Details.NONE.withRetryAfter(1);

    private Statuses() {}

    /** Builds a failure Status. {@code details} is omitted only for {@link Details#NONE}. */
    @SuppressWarnings("ReferenceEquality") // compared by identity: NONE means absent, which differs from empty details
    public static ObjectNode fromException(ApiException rejection) {
        ObjectNode status = newStatus("Failure");
        putIfNotEmpty((ObjectNode) status.path("metadata"), "continue", rejection.continueToken());
        status.put("message", rejection.message());
        if (!rejection.reason().word().isEmpty()) {
            status.put("reason", rejection.reason().word());
        }
        if (rejection.details() != Details.NONE) {
            status.set("details", detailsToJson(rejection.details()));
        }
        status.put("code", rejection.code());
        return status;
    }

    /**
     * Converts any failure to an API error. An API error is unchanged, an unreachable store is a transient error, and
     * anything else is an internal error that reveals only its message.
     */
    public static ApiException toApiException(Throwable failure) {
        if (failure instanceof ApiException rejection) {
            return rejection;
        }
        String message = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        return switch (failure) {
            case UnavailableException unavailable ->
                new ApiException(
                        unavailable.isOverloaded() ? Reason.TOO_MANY_REQUESTS : Reason.SERVICE_UNAVAILABLE,
                        message,
                        RETRY_AFTER_DETAILS);
            // No Retry-After: clients would automatically repeat a write that may have succeeded.
            case UnknownOutcomeException unknown when unknown.isTimeout() -> new ApiException(Reason.TIMEOUT, message);
            case InvalidKeyException invalid -> ApiException.badRequest(message);
            default -> ApiException.internal(message);
        };
    }

    /** Builds a success Status, as for a deletion. */
    public static ObjectNode success(@Nullable Details details) {
        ObjectNode status = newStatus("Success");
        if (details != null) {
            status.set("details", detailsToJson(details));
        }
        return status;
    }

    /** Returns the error for an API path that matches no resource. */
    public static ApiException pathNotFound() {
        return new ApiException(
                Reason.NOT_FOUND, "the server could not find the requested resource", Details.of("", "", ""));
    }

    /** Returns the error for a path that does not support the method. */
    public static ApiException methodNotAllowed() {
        return new ApiException(
                Reason.METHOD_NOT_ALLOWED,
                "the server does not allow this method on the requested resource",
                Details.of("", "", ""));
    }

    public static ApiException unauthorized() {
        return new ApiException(Reason.UNAUTHORIZED, "Unauthorized");
    }

    private static ObjectNode newStatus(String outcome) {
        ObjectNode status = Json.object();
        status.put("kind", "Status");
        status.put("apiVersion", "v1");
        status.set("metadata", Json.object());
        status.put("status", outcome);
        return status;
    }

    private static ObjectNode detailsToJson(Details details) {
        ObjectNode node = Json.object();
        putIfNotEmpty(node, "name", details.name());
        putIfNotEmpty(node, "group", details.group());
        putIfNotEmpty(node, "kind", details.kind());
        putIfNotEmpty(node, "uid", details.uid());
        if (!details.causes().isEmpty()) {
            node.set("causes", causesToJson(details.causes()));
        }
        if (details.retryAfterSeconds() != 0) {
            node.put("retryAfterSeconds", details.retryAfterSeconds());
        }
        return node;
    }

    private static ArrayNode causesToJson(List<Cause> causes) {
        ArrayNode list = Json.array();
        for (Cause cause : causes) {
            ObjectNode node = list.addObject();
            putIfNotEmpty(node, "reason", cause.reason());
            putIfNotEmpty(node, "message", cause.message());
            putIfNotEmpty(node, "field", cause.field());
        }
        return list;
    }

    private static void putIfNotEmpty(ObjectNode node, String field, String value) {
        if (!value.isEmpty()) {
            node.put(field, value);
        }
    }
}

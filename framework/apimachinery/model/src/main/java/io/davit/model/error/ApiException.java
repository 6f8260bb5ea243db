package io.davit.model.error;

import io.davit.model.GroupResource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A Kubernetes API error, like Go's {@code StatusError}.
 *
 * <p>It is thrown wherever a request is rejected, and converted to a {@code Status} in one place, in the HTTP layer. It
 * has no stack trace, because it is addressed to clients.
 *
 * <p>It has a {@link Reason} instead of a subclass for each error, because errors are rarely caught.
 */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final int code;
    private final transient Details details;
    private final String continueToken;

    public ApiException(Reason reason, int code, String message, Details details) {
        this(reason, code, message, details, "");
    }

    private ApiException(Reason reason, int code, String message, Details details, String continueToken) {
        super(message, null, false, false);
        this.reason = reason;
        this.code = code;
        this.details = details;
        this.continueToken = continueToken;
    }

    public ApiException(Reason reason, String message, Details details) {
        this(reason, reason.code(), message, details);
    }

    public ApiException(Reason reason, String message) {
        this(reason, message, Details.NONE);
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the HTTP status code. */
    public int code() {
        return code;
    }

    public Details details() {
        return details;
    }

    /**
     * Returns the response's {@code metadata.continue} token, with which a client can resume an expired list. Usually
     * empty.
     */
    public String continueToken() {
        return continueToken;
    }

    /** Returns the {@code message} of the Status. */
    public String message() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    public static ApiException badRequest(String message) {
        return new ApiException(Reason.BAD_REQUEST, message);
    }

    public static ApiException notFound(GroupResource resource, String name) {
        return new ApiException(
                Reason.NOT_FOUND,
                resource + " \"" + name + "\" not found",
                Details.of(name, resource.group(), resource.resource()));
    }

    public static ApiException alreadyExists(GroupResource resource, String name) {
        return new ApiException(
                Reason.ALREADY_EXISTS,
                resource + " \"" + name + "\" already exists",
                Details.of(name, resource.group(), resource.resource()));
    }

    public static ApiException conflict(GroupResource resource, String name, String reason) {
        return new ApiException(
                Reason.CONFLICT,
                "Operation cannot be fulfilled on " + resource + " \"" + name + "\": " + reason,
                Details.of(name, resource.group(), resource.resource()));
    }

    public static ApiException forbidden(GroupResource resource, String name, String reason) {
        String description = name.isEmpty() ? resource.toString() : resource + " \"" + name + "\"";
        return new ApiException(
                Reason.FORBIDDEN,
                (resource.resource().isEmpty() ? "forbidden: " : description + " is forbidden: ") + reason,
                Details.of(name, resource.group(), resource.resource()));
    }

    /** Returns a 422 with all of an object's field errors. {@code kind} is the kind, not the resource. */
    public static ApiException invalid(String group, String kind, String name, List<Cause> causes) {
        String description = group.isEmpty() ? kind : kind + "." + group;
        return new ApiException(
                Reason.INVALID,
                description + " \"" + name + "\" is invalid" + (causes.isEmpty() ? "" : ": " + formatCauses(causes)),
                Details.of(name, group, kind).withCauses(causes));
    }

    /** Creates the error for field errors that kube-apiserver reports as an internal error instead of as Invalid. */
    public static ApiException unexplained(List<Cause> causes) {
        return new ApiException(Reason.UNKNOWN, formatCauses(causes));
    }

    public static ApiException methodNotSupported(GroupResource resource, String verb) {
        return new ApiException(
                Reason.METHOD_NOT_ALLOWED,
                verb + " is not supported on resources of kind \"" + resource + "\"",
                Details.of("", resource.group(), resource.resource()));
    }

    /** Returns a 410 for a compacted {@code resourceVersion}, after which the client must relist. */
    public static ApiException expired(String message) {
        return new ApiException(Reason.EXPIRED, message);
    }

    /**
     * Creates the error for an expired continue token, with a new token that continues the list at the current
     * revision.
     */
    public static ApiException expired(String message, String continueToken) {
        return new ApiException(Reason.EXPIRED, Reason.EXPIRED.code(), message, Details.NONE, continueToken);
    }

    public static ApiException internal(String message) {
        return new ApiException(
                Reason.INTERNAL_ERROR,
                "Internal error occurred: " + message,
                Details.NONE.withCauses(List.of(new Cause("", message, ""))));
    }

    /** Joins messages as Kubernetes does: without duplicates, and in brackets if there are several. */
    private static String formatCauses(List<Cause> causes) {
        Set<String> messages = new LinkedHashSet<>();
        for (Cause cause : causes) {
            messages.add(cause.field().isEmpty() ? cause.message() : cause.field() + ": " + cause.message());
        }
        String text = String.join(", ", messages);
        return messages.size() == 1 ? text : "[" + text + "]";
    }
}

package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces that CRDs in protected Kubernetes API groups have the {@code api-approved.kubernetes.io} annotation.
 *
 * @see <a href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/1111-api-approval">KEP
 *     1111</a>
 */
public final class ApprovalPolicy {

    private static final String APPROVAL_ANNOTATION = "api-approved.kubernetes.io";
    private static final FieldPath ANNOTATION_PATH =
            FieldPath.of("metadata", "annotations").key(APPROVAL_ANNOTATION);
    private static final String APPROVAL_REQUIRED_MESSAGE =
            "protected groups must have approval annotation " + Json.quote(APPROVAL_ANNOTATION);
    private static final String KEP_LINK_SUFFIX = ", see https://github.com/kubernetes/enhancements/pull/1111";

    private enum ApprovalState {
        APPROVED("True", "ApprovedAnnotation"),
        BYPASSED("False", "UnapprovedAnnotation"),
        INVALID("False", "InvalidAnnotation"),
        MISSING("False", "MissingAnnotation");

        private final String status;
        private final String reason;

        ApprovalState(String status, String reason) {
            this.status = status;
            this.reason = reason;
        }
    }

    private ApprovalPolicy() {}

    /** Returns the approval condition, or empty for an unprotected group. */
    public static Optional<Condition> condition(ObjectNode crd) {
        if (!isProtectedGroup(crd)) {
            return Optional.empty();
        }
        ApprovalState state = approvalState(crd);
        return Optional.of(
                new Condition(CrdConditions.API_APPROVAL_CONFORMANT, state.status, state.reason, message(crd, state)));
    }

    static void validate(ObjectNode crd, @Nullable ObjectNode old, FieldErrors errors) {
        ApprovalState state = approvalState(crd);
        if (!isProtectedGroup(crd) || (old != null && approvalState(old) == state)) {
            return;
        }
        switch (state) {
            case INVALID -> errors.invalid(ANNOTATION_PATH, readAnnotation(crd), message(crd, state));
            case MISSING -> errors.required(ANNOTATION_PATH, message(crd, state));
            case APPROVED, BYPASSED -> {}
        }
    }

    private static String message(ObjectNode crd, ApprovalState state) {
        return switch (state) {
            case APPROVED -> "approved in " + readAnnotation(crd);
            case BYPASSED -> "not approved: " + Json.quote(readAnnotation(crd));
            case INVALID ->
                APPROVAL_REQUIRED_MESSAGE + " with either a URL or a reason starting with \"unapproved\""
                        + KEP_LINK_SUFFIX;
            case MISSING -> APPROVAL_REQUIRED_MESSAGE + KEP_LINK_SUFFIX;
        };
    }

    private static boolean isProtectedGroup(ObjectNode crd) {
        String group = "." + crd.path("spec").path("group").asString("");
        return group.endsWith(".k8s.io") || group.endsWith(".kubernetes.io");
    }

    private static ApprovalState approvalState(ObjectNode crd) {
        String annotation = readAnnotation(crd);
        if (annotation.isEmpty()) {
            return ApprovalState.MISSING;
        }
        if (annotation.startsWith("unapproved")) {
            return ApprovalState.BYPASSED;
        }
        try {
            Url url = Url.parseRequest(annotation);
            return url.host().isEmpty() || url.scheme().isEmpty() ? ApprovalState.INVALID : ApprovalState.APPROVED;
        } catch (UnreadableException e) {
            return ApprovalState.INVALID;
        }
    }

    private static String readAnnotation(ObjectNode crd) {
        return crd.path("metadata")
                .path("annotations")
                .path(APPROVAL_ANNOTATION)
                .asString("");
    }
}

package io.davit.apiserver.request;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.List;

/**
 * The values of {@code resourceVersionMatch}, and their validation.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-get-and-list">API concepts,
 *     semantics for get and list</a>
 */
final class ResourceVersionMatch {

    static final String EXACT = "Exact";
    static final String NOT_OLDER_THAN = "NotOlderThan";
    static final FieldPath FIELD_PATH = FieldPath.of("resourceVersionMatch");

    private ResourceVersionMatch() {}

    static void check(String match, String resourceVersion, boolean hasContinueToken, FieldErrors errors) {
        if (match.isEmpty()) {
            return;
        }
        if (resourceVersion.isEmpty()) {
            errors.forbidden(FIELD_PATH, "resourceVersionMatch is forbidden unless resourceVersion is provided");
        }
        if (hasContinueToken) {
            errors.forbidden(FIELD_PATH, "resourceVersionMatch is forbidden when continue is provided");
        }
        if (!match.equals(EXACT) && !match.equals(NOT_OLDER_THAN)) {
            errors.notSupported(FIELD_PATH, match, List.of(EXACT, NOT_OLDER_THAN, ""));
        }
        if (match.equals(EXACT) && resourceVersion.equals("0")) {
            errors.forbidden(FIELD_PATH, "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"");
        }
    }
}

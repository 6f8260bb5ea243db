package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.selector.FieldSelector;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a list, watch or deletecollection request. Selectors are unparsed strings; an empty one matches
 * everything.
 *
 * @param limit 0 (or less) for no limit
 * @param continueToken empty for a first page
 * @param resourceVersion empty if unset
 * @param resourceVersionMatch {@code Exact}, {@code NotOlderThan} or empty
 * @param sendInitialEvents null if unset
 * @param timeoutSeconds null if unset
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-get-and-list">API concepts,
 *     semantics for get and list</a>
 */
public record ListOptions(
        String labelSelector,
        String fieldSelector,
        boolean watch,
        boolean allowWatchBookmarks,
        String resourceVersion,
        String resourceVersionMatch,
        @Nullable Boolean sendInitialEvents,
        @Nullable Long timeoutSeconds,
        long limit,
        String continueToken) {

    private static final String KIND = "ListOptions";
    private static final FieldPath SEND_INITIAL_EVENTS_PATH = FieldPath.of("sendInitialEvents");

    /**
     * Reads and validates the options of a request. {@code watchPath} is true for a deprecated {@code watch/} path,
     * which is a watch regardless of the query.
     */
    public static ListOptions parse(Query query, boolean watchPath) {
        Long limit = query.longValue("limit");
        ListOptions options = new ListOptions(
                query.firstValue("labelSelector"),
                query.firstValue("fieldSelector"),
                watchPath || query.booleanValue("watch"),
                query.booleanValue("allowWatchBookmarks"),
                query.firstValue("resourceVersion"),
                query.firstValue("resourceVersionMatch"),
                query.optionalBooleanValue("sendInitialEvents"),
                query.longValue("timeoutSeconds"),
                limit == null ? 0 : limit,
                query.firstValue("continue"));
        // Syntax errors are reported before validation errors.
        LabelSelector.parse(options.labelSelector());
        FieldSelector.parse(options.fieldSelector());
        FieldErrors errors = new FieldErrors();
        if (query.booleanValue("watch")) {
            options.validateWatch(errors);
        } else {
            options.validateList(errors);
        }
        OptionsValidation.throwIfInvalid(KIND, errors);
        return options;
    }

    public boolean isExactMatch() {
        return resourceVersionMatch.equals(ResourceVersionMatch.EXACT);
    }

    public boolean isNotOlderThanMatch() {
        return resourceVersionMatch.equals(ResourceVersionMatch.NOT_OLDER_THAN);
    }

    /**
     * Returns the resourceVersion as a number, or 0 if it is unset. An invalid value fails with the error of a list.
     */
    public long parseListRevision() {
        String problem = resourceVersionError();
        if (!problem.isEmpty()) {
            throw ApiException.badRequest("invalid resource version: resourceVersion: Invalid value: "
                    + Json.quote(resourceVersion) + ": " + problem);
        }
        return revision();
    }

    /**
     * Returns the resourceVersion as a number, or 0 if it is unset. An invalid value fails with the error of a watch.
     */
    public long parseWatchRevision(String group, String resource) {
        String problem = resourceVersionError();
        if (!problem.isEmpty()) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(FieldPath.of("resourceVersion"), resourceVersion, problem);
            throw ApiException.invalid(group, resource, "", errors.causes());
        }
        return revision();
    }

    private String resourceVersionError() {
        return resourceVersion.isEmpty() ? "" : GoNumberParser.validateUnsigned(resourceVersion);
    }

    /** Clamps numbers beyond 63 bits, which no store will ever reach. */
    private long revision() {
        return GoNumberParser.parseClamped(resourceVersion);
    }

    private void validateList(FieldErrors errors) {
        ResourceVersionMatch.check(resourceVersionMatch, resourceVersion, !continueToken.isEmpty(), errors);
        if (sendInitialEvents != null) {
            errors.forbidden(SEND_INITIAL_EVENTS_PATH, "sendInitialEvents is forbidden for list");
        }
    }

    private void validateWatch(FieldErrors errors) {
        if (sendInitialEvents != null && !isNotOlderThanMatch()) {
            errors.forbidden(
                    ResourceVersionMatch.FIELD_PATH,
                    "sendInitialEvents requires setting resourceVersionMatch to "
                            + ResourceVersionMatch.NOT_OLDER_THAN);
        }
        if (!resourceVersionMatch.isEmpty()) {
            if (sendInitialEvents == null) {
                errors.forbidden(
                        ResourceVersionMatch.FIELD_PATH,
                        "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided");
            }
            if (!isNotOlderThanMatch()) {
                errors.notSupported(
                        ResourceVersionMatch.FIELD_PATH,
                        resourceVersionMatch,
                        List.of(ResourceVersionMatch.NOT_OLDER_THAN));
            }
        }
        if (!continueToken.isEmpty() && (!resourceVersionMatch.isEmpty() || impliesInitialEvents())) {
            errors.forbidden(
                    ResourceVersionMatch.FIELD_PATH, "resourceVersionMatch is forbidden when continue is provided");
        }
    }

    /**
     * A watch with an unset or 0 resourceVersion sends initial events, as if {@code sendInitialEvents} and a match had
     * been set.
     */
    private boolean impliesInitialEvents() {
        return sendInitialEvents == null && (resourceVersion.isEmpty() || resourceVersion.equals("0"));
    }
}

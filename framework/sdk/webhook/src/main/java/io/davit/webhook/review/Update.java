package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The two objects of an admission request. The stored one is not an object unless the request is an update. */
record Update(JsonNode stored, JsonNode requested) {
    private static final Set<String> NON_CONTENT_FIELDS = Set.of("apiVersion", "kind", "metadata", "status");

    static Update of(JsonNode request) {
        return new Update(request.path("oldObject"), request.path("object"));
    }

    /** Returns whether this is an update of nothing but the metadata or the status. */
    boolean keepsContent() {
        return stored.isObject()
                && requested.isObject()
                && Stream.concat(stored.propertyStream(), requested.propertyStream())
                        .map(Map.Entry::getKey)
                        .allMatch(name -> NON_CONTENT_FIELDS.contains(name)
                                || stored.path(name).equals(requested.path(name)));
    }

    /**
     * Returns the operations of a JSON patch that cannot make this update fail. A field that the request itself changes
     * is always mutated, so that a manifest which is applied again yields the stored object.
     *
     * @param missed the operations that the stored object would get too, because it is older than the webhook
     */
    List<JsonNode> permittedOperations(JsonNode patch, Set<JsonNode> missed, Predicate<JsonPointer> isImmutable) {
        Set<JsonNode> withheld = patch.valueStream()
                .filter(each -> !isOnMetadata(each) && !isOnChangedField(each))
                .filter(each -> missed.contains(each) || isImmutable.test(pathOf(each)))
                .collect(Collectors.toSet());
        // A label or annotation could claim that the withheld mutation has happened.
        return patch.valueStream()
                .filter(each ->
                        isOnMetadata(each) ? withheld.isEmpty() || isOnChangedField(each) : !withheld.contains(each))
                .toList();
    }

    private static boolean isOnMetadata(JsonNode operation) {
        return pathOf(operation).matchesProperty("metadata");
    }

    private boolean isOnChangedField(JsonNode operation) {
        JsonNode before = stored;
        JsonNode after = requested;
        for (JsonPointer path = pathOf(operation); !path.matches(); path = path.tail()) {
            boolean resizes =
                    path.tail().matches() && !operation.path("op").asText().equals("replace");
            if (after.isArray() && (resizes || before.size() != after.size())) {
                return before.size() != after.size();
            }
            before = childAt(before, path);
            after = childAt(after, path);
        }
        return !before.equals(after);
    }

    /** Follows the first segment of a path. */
    static JsonNode childAt(JsonNode node, JsonPointer path) {
        return node.isArray() ? node.path(path.getMatchingIndex()) : node.path(path.getMatchingProperty());
    }

    private static JsonPointer pathOf(JsonNode operation) {
        return JsonPointer.compile(operation.path("path").asText());
    }
}

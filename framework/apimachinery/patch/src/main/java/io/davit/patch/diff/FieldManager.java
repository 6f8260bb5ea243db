package io.davit.patch.diff;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The field manager that wrote a revision of an object, according to its managedFields.
 *
 * @param operation {@code Update} or {@code Apply}
 * @param subresource the subresource, or empty for the main resource
 * @param time the time of the write, to the second; empty if unknown
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management">Field
 *     management</a>
 */
public record FieldManager(String manager, String operation, String subresource, String time) {

    /**
     * Returns the manager that changed {@code before} into {@code after}: the one whose entry is new or has a new
     * timestamp. For a second write within the same second, returns the owner of most changed fields. Returns null if
     * the manager cannot be determined, such as when the write only removed fields.
     *
     * @param before null if the object was created
     */
    public static @Nullable FieldManager infer(
            @Nullable ObjectNode before, ObjectNode after, List<FieldChange> changes) {
        List<JsonNode> old = before == null ? List.of() : managedFieldsEntries(before);
        List<JsonNode> now = managedFieldsEntries(after);
        List<JsonNode> written = now.stream()
                .filter(entry -> old.stream().noneMatch(other -> isSameEntry(entry, other)))
                .toList();
        if (!written.isEmpty()) {
            return written.stream()
                    .max(Comparator.comparing(entry -> stringField(entry, "time")))
                    .map(FieldManager::fromManagedFieldsEntry)
                    .orElseThrow();
        }
        return now.stream()
                .filter(entry -> countOwnedChanges(entry, changes) > 0)
                .max(Comparator.<JsonNode>comparingLong(entry -> countOwnedChanges(entry, changes))
                        .thenComparing(entry -> stringField(entry, "time")))
                .map(FieldManager::fromManagedFieldsEntry)
                .orElse(null);
    }

    /** Returns the latest timestamp recorded in the object, falling back to its creation time. */
    public static String latestTimestamp(ObjectNode state) {
        return managedFieldsEntries(state).stream()
                .map(entry -> stringField(entry, "time"))
                .reduce(Meta.of(state).creationTimestamp(), (one, other) -> one.compareTo(other) < 0 ? other : one);
    }

    private static FieldManager fromManagedFieldsEntry(JsonNode entry) {
        return new FieldManager(
                stringField(entry, "manager"),
                stringField(entry, "operation"),
                stringField(entry, "subresource"),
                stringField(entry, "time"));
    }

    private static boolean isSameEntry(JsonNode entry, JsonNode other) {
        return List.of("manager", "operation", "subresource", "apiVersion", "time").stream()
                .allMatch(field -> stringField(entry, field).equals(stringField(other, field)));
    }

    private static long countOwnedChanges(JsonNode entry, List<FieldChange> changes) {
        return changes.stream()
                .filter(change -> change.after() != null && ownsPath(entry.path("fieldsV1"), change.path()))
                .count();
    }

    private static boolean ownsPath(JsonNode fields, List<FieldPathSegment> path) {
        JsonNode at = fields;
        for (FieldPathSegment fieldPathSegment : path) {
            JsonNode next = childFields(at, fieldPathSegment);
            if (next.isMissingNode()) {
                // The owner of an atomic list or map owns everything in it.
                return at != fields && at.isEmpty();
            }
            at = next;
        }
        return true;
    }

    private static JsonNode childFields(JsonNode fields, FieldPathSegment fieldPathSegment) {
        return switch (fieldPathSegment) {
            case FieldPathSegment.Field member -> fields.path("f:" + member.name());
            case FieldPathSegment.Index index -> fields.path("i:" + index.index());
            case FieldPathSegment.ListKey keyed -> fieldsOfElement(fields, keyed.element());
        };
    }

    private static JsonNode fieldsOfElement(JsonNode fields, ObjectNode element) {
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            if (field.getKey().startsWith("k:")
                    && matchesListKeys(element, field.getKey().substring(2))) {
                return field.getValue();
            }
        }
        return fields.path("none");
    }

    private static boolean matchesListKeys(ObjectNode element, String keys) {
        try {
            return Json.parse(keys).properties().stream()
                    .allMatch(key -> element.has(key.getKey()) && Json.same(key.getValue(), element.get(key.getKey())));
        } catch (ApiException e) {
            return false;
        }
    }

    private static List<JsonNode> managedFieldsEntries(ObjectNode object) {
        List<JsonNode> entries = new ArrayList<>();
        if (object.path("metadata").path("managedFields") instanceof ArrayNode all) {
            all.forEach(entries::add);
        }
        return entries;
    }

    private static String stringField(JsonNode entry, String field) {
        return entry.path(field).asString("");
    }
}

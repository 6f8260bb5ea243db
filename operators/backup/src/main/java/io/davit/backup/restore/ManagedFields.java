package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.davit.backup.content.ObjectJson;
import java.util.List;

/**
 * Computes the managed fields of restored objects.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management">Field management</a>
 */
final class ManagedFields {

    static final String RESTORE_MANAGER = "davit-restore";

    private static final String POINTER = "/metadata/managedFields";

    private ManagedFields() {}

    static boolean isManagedByRestore(JsonNode object) {
        return object.at(POINTER).valueStream().anyMatch(ManagedFields::isRestore);
    }

    /** Returns the entries of a backed-up object, without those of subresources. */
    static ArrayNode restorable(JsonNode backedUp) {
        ArrayNode entries = ObjectJson.newObject().arrayNode();
        backedUp.at(POINTER)
                .valueStream()
                .filter(entry -> !entry.has("subresource"))
                .forEach(entries::add);
        return entries;
    }

    /** Replaces the restore's entry with those of the backup. A manager that has written since keeps its own. */
    static ArrayNode handBack(JsonNode live, JsonNode backedUpEntries) {
        ArrayNode entries = ObjectJson.newObject().arrayNode();
        live.at(POINTER).valueStream().filter(entry -> !isRestore(entry)).forEach(entries::add);
        List<List<JsonNode>> present =
                entries.valueStream().map(ManagedFields::key).toList();
        backedUpEntries
                .valueStream()
                .filter(entry -> !present.contains(key(entry)))
                .forEach(entries::add);
        return entries;
    }

    private static boolean isRestore(JsonNode entry) {
        return entry.path("manager").asText().equals(RESTORE_MANAGER) && !entry.has("subresource");
    }

    private static List<JsonNode> key(JsonNode entry) {
        return List.of(entry.path("manager"), entry.path("operation"), entry.path("subresource"));
    }
}

package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/** The parts of the standard conditions that may stay outdated for now, if nothing else in the status has changed. */
public enum StatusTolerance {
    NONE(),
    MESSAGE("message"),
    REASON_AND_MESSAGE("reason", "message");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> fields;

    StatusTolerance(String... fields) {
        this.fields = List.of(fields);
    }

    /** Returns whether two statuses differ only in the tolerated fields of the conditions with these types. */
    boolean covers(ObjectNode one, ObjectNode other, Set<String> types) {
        return this != NONE && strip(one, types).equals(strip(other, types));
    }

    private ObjectNode strip(ObjectNode status, Set<String> types) {
        ObjectNode stripped = status.deepCopy();
        for (JsonNode condition : stripped.path(UndeclaredFields.CONDITIONS_FIELD)) {
            if (types.contains(condition.path("type").asText())) {
                ((ObjectNode) condition).remove(fields);
            }
        }
        return stripped;
    }
}

package io.davit.builtin.events;

import io.davit.builtin.rules.Field;
import io.davit.kinds.Converter;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between {@code events.k8s.io} Events and the stored core Events, which name the same fields differently. */
public final class EventConverter implements Converter {

    private static final Map<String, String> STORED_FIELD_NAMES = Map.of(
            "regarding", "involvedObject",
            "note", "message",
            "reportingController", "reportingComponent",
            "deprecatedSource", "source",
            "deprecatedFirstTimestamp", "firstTimestamp",
            "deprecatedLastTimestamp", "lastTimestamp",
            "deprecatedCount", "count");

    @Override
    public ObjectNode toStorageVersion(ObjectNode served) {
        STORED_FIELD_NAMES.forEach((other, stored) -> renameField(served, other, stored));
        return served.put("apiVersion", "v1");
    }

    @Override
    public ObjectNode toServedVersion(ObjectNode stored) {
        STORED_FIELD_NAMES.forEach((other, name) -> renameField(stored, name, other));
        for (String text : List.of("reportingController", "reportingInstance")) {
            if (Field.of(stored).get(text).isZeroValue()) {
                stored.remove(text);
            }
        }
        return stored.put("apiVersion", "events.k8s.io/v1");
    }

    private static void renameField(ObjectNode event, String from, String to) {
        JsonNode value = event.remove(from);
        if (value != null) {
            event.set(to, value);
        }
    }
}

package io.davit.cel.rule;

import io.davit.model.json.Json;
import io.davit.schema.GoNumber;
import tools.jackson.databind.JsonNode;

/** Formats values for messages. */
final class ValueFormat {

    private ValueFormat() {}

    static String format(JsonNode value) {
        return value.isNumber() ? GoNumber.text(value) : Json.text(value);
    }
}

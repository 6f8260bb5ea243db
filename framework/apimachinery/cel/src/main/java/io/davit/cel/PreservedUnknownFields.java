package io.davit.cel;

import io.davit.cel.value.JsonBacked;
import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;

/** Preserved unknown fields, which take part in equality checks but cannot be accessed. */
record PreservedUnknownFields(JsonNode node) implements JsonBacked {

    @Override
    public boolean equals(Object other) {
        return other instanceof PreservedUnknownFields fields && Json.same(node, fields.node);
    }

    @Override
    public int hashCode() {
        return 1;
    }
}

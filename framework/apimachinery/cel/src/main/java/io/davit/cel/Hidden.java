package io.davit.cel;

import io.davit.cel.value.JsonBacked;
import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;

/** Preserved unknown fields, which take part in equality checks but cannot be accessed. */
record Hidden(JsonNode node) implements JsonBacked {

    @Override
    public boolean equals(Object other) {
        return other instanceof Hidden hidden && Json.same(node, hidden.node);
    }

    @Override
    public int hashCode() {
        return 1;
    }
}

package io.davit.kinds.table;

import io.davit.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** A condition of a Table row, such as that a pod has completed. */
public record RowCondition(String type, String status, String reason, String message) {

    /** Returns the JSON for a row's {@code conditions}. */
    public ObjectNode toJson() {
        return Json.object()
                .put("type", type)
                .put("status", status)
                .put("reason", reason)
                .put("message", message);
    }
}

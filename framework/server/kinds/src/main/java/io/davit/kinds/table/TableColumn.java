package io.davit.kinds.table;

import io.davit.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * A column definition of a Table.
 *
 * @param name the heading, which clients print in uppercase
 * @param type {@code string}, {@code integer}, {@code number}, {@code boolean} or {@code date}
 * @param format {@code name} for the column with the object's name; usually empty
 * @param description the column's description
 * @param priority 0 to always show the column, or higher to show it only in wide output
 */
public record TableColumn(String name, String type, String format, String description, int priority) {

    /** Returns the JSON for {@code columnDefinitions}. */
    public ObjectNode toJson() {
        return Json.object()
                .put("name", name)
                .put("type", type)
                .put("format", format)
                .put("description", description)
                .put("priority", priority);
    }
}

package io.davit.builtin.components;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for ComponentStatuses. */
final class ComponentColumns {

    private ComponentColumns() {}

    static TablePrinter forComponentStatuses() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Status", "Whether the component is healthy.", ComponentColumns::formatHealth)
                .textColumn(
                        "Message",
                        "The message from the component's health check.",
                        c -> healthyConditionField(c, "message"))
                .textColumn(
                        "Error", "The error from the component's health check.", c -> healthyConditionField(c, "error"))
                .build();
    }

    private static String formatHealth(ObjectNode component) {
        JsonNode healthy = findHealthyCondition(component);
        if (healthy == null) {
            return "Unknown";
        }
        return Cells.stringAt(healthy, "status").equals("True") ? "Healthy" : "Unhealthy";
    }

    private static String healthyConditionField(ObjectNode component, String field) {
        JsonNode healthy = findHealthyCondition(component);
        return healthy == null ? "" : Cells.stringAt(healthy, field);
    }

    private static @Nullable JsonNode findHealthyCondition(ObjectNode component) {
        List<JsonNode> found = new ArrayList<>();
        for (JsonNode each : component.path("conditions")) {
            if (Cells.stringAt(each, "type").equals("Healthy")) {
                found.add(each);
            }
        }
        return found.isEmpty() ? null : found.getFirst();
    }
}

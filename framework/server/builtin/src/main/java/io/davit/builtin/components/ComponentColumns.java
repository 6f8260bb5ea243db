package io.davit.builtin.components;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for ComponentStatuses. */
final class ComponentColumns {

    private ComponentColumns() {}

    static TablePrinter componentStatuses() {
        return Columns.named()
                .text("Status", "Whether the component is healthy.", ComponentColumns::health)
                .text("Message", "The message from the component's health check.", c -> ofHealthy(c, "message"))
                .text("Error", "The error from the component's health check.", c -> ofHealthy(c, "error"))
                .build();
    }

    private static String health(ObjectNode component) {
        JsonNode healthy = healthy(component);
        if (healthy == null) {
            return "Unknown";
        }
        return Read.text(healthy, "status").equals("True") ? "Healthy" : "Unhealthy";
    }

    private static String ofHealthy(ObjectNode component, String field) {
        JsonNode healthy = healthy(component);
        return healthy == null ? "" : Read.text(healthy, field);
    }

    private static @Nullable JsonNode healthy(ObjectNode component) {
        List<JsonNode> found = new ArrayList<>();
        for (JsonNode each : component.path("conditions")) {
            if (Read.text(each, "type").equals("Healthy")) {
                found.add(each);
            }
        }
        return found.isEmpty() ? null : found.getFirst();
    }
}

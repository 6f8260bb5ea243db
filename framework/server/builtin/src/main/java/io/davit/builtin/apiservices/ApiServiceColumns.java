package io.davit.builtin.apiservices;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for APIServices. */
final class ApiServiceColumns {

    private ApiServiceColumns() {}

    static TablePrinter forApiServices() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Service",
                        "The Service that serves the group version, or Local.",
                        ApiServiceColumns::formatService)
                .textColumn("Available", "Whether the API service is available.", ApiServiceColumns::formatAvailability)
                .ageColumn()
                .build();
    }

    private static String formatService(ObjectNode apiService) {
        JsonNode service = Cells.nodeAt(apiService, "spec", "service");
        return service.isObject()
                ? Cells.stringAt(service, "namespace") + "/" + Cells.stringAt(service, "name")
                : "Local";
    }

    private static String formatAvailability(ObjectNode apiService) {
        JsonNode condition = Cells.findCondition(apiService, "Available");
        if (condition == null) {
            return "Unknown";
        }
        String status = Cells.stringAt(condition, "status");
        String reason = Cells.stringAt(condition, "reason");
        return status.equals("True") || reason.isEmpty() ? status : status + " (" + reason + ")";
    }
}

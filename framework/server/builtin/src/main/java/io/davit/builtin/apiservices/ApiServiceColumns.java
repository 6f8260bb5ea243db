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
        JsonNode service = Cells.at(apiService, "spec", "service");
        return service.isObject() ? Cells.text(service, "namespace") + "/" + Cells.text(service, "name") : "Local";
    }

    private static String formatAvailability(ObjectNode apiService) {
        JsonNode condition = Cells.condition(apiService, "Available");
        if (condition == null) {
            return "Unknown";
        }
        String status = Cells.text(condition, "status");
        String reason = Cells.text(condition, "reason");
        return status.equals("True") || reason.isEmpty() ? status : status + " (" + reason + ")";
    }
}

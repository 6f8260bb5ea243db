package io.davit.builtin.apiservices;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for APIServices. */
final class ApiServiceColumns {

    private ApiServiceColumns() {}

    static TablePrinter apiServices() {
        return Columns.named()
                .text("Service", "The Service that serves the group version, or Local.", ApiServiceColumns::servedBy)
                .text("Available", "Whether the API service is available.", ApiServiceColumns::available)
                .age()
                .build();
    }

    private static String servedBy(ObjectNode apiService) {
        JsonNode service = Read.at(apiService, "spec", "service");
        return service.isObject() ? Read.text(service, "namespace") + "/" + Read.text(service, "name") : "Local";
    }

    private static String available(ObjectNode apiService) {
        JsonNode condition = Read.condition(apiService, "Available");
        if (condition == null) {
            return "Unknown";
        }
        String status = Read.text(condition, "status");
        String reason = Read.text(condition, "reason");
        return status.equals("True") || reason.isEmpty() ? status : status + " (" + reason + ")";
    }
}

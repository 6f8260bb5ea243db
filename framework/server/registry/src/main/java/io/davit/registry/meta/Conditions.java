package io.davit.registry.meta;

import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The conditions in an object's status. */
public final class Conditions {

    private Conditions() {}

    public static boolean isTrue(ObjectNode object, String type) {
        return find(object, type).path("status").asString("").equals("True");
    }

    public static JsonNode find(ObjectNode object, String type) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals(type)) {
                return condition;
            }
        }
        return Json.object();
    }

    /** Sets a condition. Its transition time changes only if its status does. */
    public static void set(ObjectNode object, String type, boolean value, String reason, String message, String now) {
        ObjectNode status = object.get("status") instanceof ObjectNode existing ? existing : object.putObject("status");
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode current ? current : status.putArray("conditions");
        String statusValue = value ? "True" : "False";
        for (JsonNode each : conditions) {
            if (each instanceof ObjectNode condition
                    && condition.path("type").asString("").equals(type)) {
                if (!condition.path("status").asString("").equals(statusValue)) {
                    condition.put("lastTransitionTime", now);
                }
                condition.put("status", statusValue).put("reason", reason).put("message", message);
                return;
            }
        }
        conditions
                .addObject()
                .put("type", type)
                .put("status", statusValue)
                .put("lastTransitionTime", now)
                .put("reason", reason)
                .put("message", message);
    }
}

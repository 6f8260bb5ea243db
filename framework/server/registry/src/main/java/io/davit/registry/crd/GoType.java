package io.davit.registry.crd;

import tools.jackson.databind.JsonNode;

/** The Go type names of JSON values, as used in upstream's messages. */
final class GoType {

    private GoType() {}

    static String nameOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
            case ARRAY -> "[]interface {}";
            case OBJECT -> "map[string]interface {}";
            default -> "<nil>";
        };
    }
}

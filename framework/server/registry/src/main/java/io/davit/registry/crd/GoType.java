package io.davit.registry.crd;

import tools.jackson.databind.JsonNode;

/** What JSON values are in Go, as upstream's messages say it. */
final class GoType {

    private GoType() {}

    static String of(JsonNode value) {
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

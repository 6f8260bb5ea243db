package io.davit.builtin.rules;

import io.davit.model.internal.JsonSyntax;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Validates JSON that is embedded in strings, with the error messages of Go's {@code encoding/json}. */
public final class GoJson {

    private GoJson() {}

    /** Returns the reason why the input is not a JSON object; empty if it is one. */
    public static String findJsonObjectError(byte[] json) {
        String syntax = JsonSyntax.findFirstError(json, "");
        if (!syntax.isEmpty()) {
            return syntax;
        }
        try {
            JsonNode node = Json.mapper().readTree(new String(json, StandardCharsets.UTF_8));
            if (node.isObject() || node.isNull()) {
                return "";
            }
            return "json: cannot unmarshal " + jsonTypeName(node) + " into Go value of type map[string]interface {}";
        } catch (JacksonException e) {
            return "invalid JSON: " + e.getOriginalMessage();
        }
    }

    private static String jsonTypeName(JsonNode node) {
        return switch (node.getNodeType()) {
            case ARRAY -> "array";
            case STRING -> "string";
            case NUMBER -> "number";
            case BOOLEAN -> "bool";
            default -> "object";
        };
    }
}

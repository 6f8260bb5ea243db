package io.davit.patch.typed;

import io.davit.model.json.Json;
import io.davit.schema.GoNumber;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints values like the messages of structured-merge-diff, which show its wrapper types. */
final class GoValue {

    private GoValue() {}

    /** Formats a value like {@code &{map[a:1]}}. */
    static String formatPointer(JsonNode value) {
        return "&{" + (value.isNull() ? "NULL_VALUE" : formatPlain(value)) + "}";
    }

    /** Formats a value like {@code &value.valueUnstructured{Value:5}}. */
    static String formatGoSyntax(JsonNode value) {
        return "&value.valueUnstructured{Value:" + (value.isNull() ? "0" : formatLiteral(value)) + "}";
    }

    /** Returns the Go type, such as {@code map[string]interface {}}. */
    static String typeName(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> "map[string]interface {}";
            case ARRAY -> "[]interface {}";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
            case NULL, MISSING -> "structpb.NullValue";
            case STRING, BINARY, POJO -> "string";
        };
    }

    private static String formatPlain(JsonNode value) {
        return switch (value) {
            case ObjectNode object -> formatMembers(object, " ", "map[", "]", name -> name, GoValue::formatPlain);
            case ArrayNode list ->
                list.valueStream().map(GoValue::formatPlain).collect(Collectors.joining(" ", "[", "]"));
            default -> value.isNull() ? "<nil>" : value.isNumber() ? GoNumber.text(value) : value.asString("");
        };
    }

    private static String formatLiteral(JsonNode value) {
        return switch (value) {
            case ObjectNode object ->
                formatMembers(object, ", ", "map[string]interface {}{", "}", Json::quote, GoValue::formatLiteral);
            case ArrayNode list ->
                list.valueStream()
                        .map(GoValue::formatLiteral)
                        .collect(Collectors.joining(", ", "[]interface {}{", "}"));
            default ->
                value.isNull()
                        ? "interface {}(nil)"
                        : value.isNumber()
                                ? GoNumber.text(value)
                                : value.isString() ? Json.quote(value.stringValue()) : value.asString("");
        };
    }

    private static String formatMembers(
            ObjectNode object,
            String delimiter,
            String prefix,
            String suffix,
            Function<String, String> name,
            Function<JsonNode, String> value) {
        Map<String, JsonNode> sorted = new TreeMap<>();
        object.properties().forEach(each -> sorted.put(each.getKey(), each.getValue()));
        return sorted.entrySet().stream()
                .map(each -> name.apply(each.getKey()) + ":" + value.apply(each.getValue()))
                .collect(Collectors.joining(delimiter, prefix, suffix));
    }
}

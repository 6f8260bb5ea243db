package io.davit.patch;

import io.davit.model.json.Json;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats patches and patched objects for error messages. As in Kubernetes, members keep their order except in objects
 * that the patch traversed, where they are sorted.
 */
final class PatchPrinter {

    private static final int MAX_EXPONENT = 21;

    private PatchPrinter() {}

    /** Returns compact, HTML-escaped JSON in which the members of the given objects are sorted. */
    static String toJson(JsonNode document, Set<JsonNode> traversedNodes) {
        return Json.text(withSortedKeys(document, traversedNodes))
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    /** Returns a copy in which the given objects have sorted keys. */
    static JsonNode withSortedKeys(JsonNode node, Set<JsonNode> traversedNodes) {
        return switch (node) {
            case ObjectNode object -> {
                ObjectNode result = Json.object();
                Map<String, JsonNode> members = traversedNodes.contains(object) ? sortedFields(object) : null;
                if (members == null) {
                    object.properties()
                            .forEach(
                                    each -> result.set(each.getKey(), withSortedKeys(each.getValue(), traversedNodes)));
                } else {
                    members.forEach((key, value) -> result.set(key, withSortedKeys(value, traversedNodes)));
                }
                yield result;
            }
            case ArrayNode array -> {
                ArrayNode result = Json.array();
                array.forEach(each -> result.add(withSortedKeys(each, traversedNodes)));
                yield result;
            }
            default -> node;
        };
    }

    private static Map<String, JsonNode> sortedFields(ObjectNode object) {
        Map<String, JsonNode> members = new TreeMap<>();
        object.properties().forEach(each -> members.put(each.getKey(), each.getValue()));
        return members;
    }

    /** Adds all objects in a tree to {@code traversedNodes}, recursively. */
    static void collectObjects(JsonNode node, Set<JsonNode> traversedNodes) {
        if (node.isObject()) {
            traversedNodes.add(node);
        }
        node.forEach(each -> collectObjects(each, traversedNodes));
    }

    /** Formats a tree as Go prints it, such as {@code map[a:1 b:[x <nil>]]}. */
    static String toGoString(JsonNode node) {
        return switch (node) {
            case ObjectNode object ->
                sortedFields(object).entrySet().stream()
                        .map(each -> each.getKey() + ":" + toGoString(each.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            case ArrayNode array ->
                array.valueStream().map(PatchPrinter::toGoString).collect(Collectors.joining(" ", "[", "]"));
            default ->
                node.isNull()
                        ? "<nil>"
                        : node.isFloatingPointNumber() ? formatNumber(node.doubleValue()) : node.asString("");
        };
    }

    /** Formats a number with the fewest digits that identify it, and an exponent only if it is very large or small. */
    private static String formatNumber(double value) {
        if (value == 0 || !Double.isFinite(value)) {
            return value == 0 ? "0" : Double.toString(value);
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (exponent >= -4 && exponent < MAX_EXPONENT) {
            return exact.toPlainString();
        }
        String digits = exact.unscaledValue().abs().toString();
        String fraction = digits.length() > 1 ? "." + digits.substring(1) : "";
        return (value < 0 ? "-" : "") + digits.charAt(0) + fraction + "e" + (exponent < 0 ? "-" : "+")
                + String.format("%02d", Math.abs(exponent));
    }
}

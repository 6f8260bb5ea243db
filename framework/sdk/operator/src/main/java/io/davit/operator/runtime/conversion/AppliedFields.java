package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.davit.operator.runtime.api.BoundedTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields that one manager has applied to a resource, according to its {@code managedFields}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management">Field management</a>
 */
record AppliedFields(String apiVersion, JsonNode fields) {

    static Stream<AppliedFields> of(JsonNode resource) {
        return resource.at("/metadata/managedFields")
                .valueStream()
                .filter(entry -> entry.path("operation").asText().equals("Apply")
                        && entry.path("subresource").asText().isEmpty())
                .map(entry -> new AppliedFields(entry.path("apiVersion").asText(), entry.path("fieldsV1")));
    }

    /** Returns whether a resource in this version has all the fields. Its metadata, which a conversion changes, is ignored. */
    boolean areAllIn(JsonNode resource) {
        return fields.propertyStream()
                .filter(field ->
                        field.getKey().startsWith("f:") && !field.getKey().equals("f:metadata"))
                .allMatch(field -> has(resource.path(field.getKey().substring(2)), field.getValue()));
    }

    private static boolean has(JsonNode value, JsonNode fields) {
        if (value.isMissingNode()) {
            return false;
        }
        Map<List<String>, Map<List<String>, JsonNode>> indexes = new HashMap<>();
        Set<String> elements =
                value.isArray() ? value.valueStream().map(JsonNode::asText).collect(Collectors.toSet()) : Set.of();
        for (var field : fields.properties()) {
            String name = field.getKey();
            boolean present = switch (name.substring(0, Math.min(2, name.length()))) {
                case "f:" -> has(value.path(name.substring(2)), field.getValue());
                case "k:" -> has(findElement(value, parse(name), indexes), field.getValue());
                case "v:" -> elements.contains(parse(name).asText());
                default -> name.equals(".");
            };
            if (!present) {
                return false;
            }
        }
        return true;
    }

    /** @param indexes the elements by the names and then the values of their keys, because a list can be long */
    private static JsonNode findElement(
            JsonNode list, JsonNode key, Map<List<String>, Map<List<String>, JsonNode>> indexes) {
        List<String> names = new ArrayList<>();
        key.fieldNames().forEachRemaining(names::add);
        return indexes.computeIfAbsent(
                        names,
                        any -> list.valueStream()
                                .collect(Collectors.toMap(
                                        element -> valuesOf(element, names),
                                        element -> element,
                                        (first, second) -> first)))
                .getOrDefault(valuesOf(key, names), MissingNode.getInstance());
    }

    private static List<String> valuesOf(JsonNode object, List<String> names) {
        return names.stream().map(name -> object.path(name).asText()).toList();
    }

    private static JsonNode parse(String pathElement) {
        try {
            return BoundedTrees.read(pathElement.substring(2).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }
}

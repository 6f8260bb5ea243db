package io.davit.kinds.generator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads the OpenAPI attributes that Go types do not express from the two overlay files. */
final class SchemaAttributes {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JsonNode attributes;
    private final JsonNode onlyInV3;
    private final JsonNode elementEnums;

    /** Maps each embedded struct that is not itself a definition to a struct that embeds it. */
    private final Map<String, String> embeddingStructs = new HashMap<>();

    SchemaAttributes(JsonNode attributes, JsonNode onlyInV3, JsonNode elementEnums, Collection<GoTypes.Type> types) {
        this.attributes = attributes;
        this.onlyInV3 = onlyInV3;
        this.elementEnums = elementEnums;
        for (GoTypes.Type type : types) {
            type.fields().stream()
                    .filter(field -> field.inline() && !covers(field.type()))
                    .forEach(field -> embeddingStructs.putIfAbsent(field.type(), type.name()));
        }
    }

    /** Reads the overlay files, given all known types. */
    static SchemaAttributes read(Collection<GoTypes.Type> types) throws IOException {
        return new SchemaAttributes(
                Overlay.readYaml("schema-facts.yaml"),
                Overlay.readYaml("schema-facts-v3.yaml"),
                Overlay.readYaml("element-enums.yaml"),
                types);
    }

    boolean covers(String definition) {
        return attributes.has(definition);
    }

    List<String> requiredFields(String definition) {
        return toStrings(attributes.path(sourceDefinition(definition)).path("required"));
    }

    /** Returns the enum values of a field; empty if any value is allowed. */
    List<String> enumValues(String definition, String field) {
        JsonNode v3 = onlyInV3.path(definition).path(field).path("enum");
        return toStrings(
                v3.isArray()
                        ? v3
                        : attributes.path(definition).path("fields").path(field).path("enum"));
    }

    /** Returns a definition's attributes as a JSON object: map type, type, format, kinds and unions. */
    ObjectNode ofDefinition(String definition) {
        ObjectNode result = JSON.createObjectNode();
        for (Map.Entry<String, JsonNode> fact : attributes.path(definition).properties()) {
            if (!fact.getKey().equals("required") && !fact.getKey().equals("fields")) {
                result.set(fact.getKey(), fact.getValue());
            }
        }
        return result;
    }

    /**
     * Returns a field's attributes as a JSON object. {@code default3} and {@code enum3} are the OpenAPI v3 values if
     * they differ, and {@code elementEnum} applies to the elements of a list or map.
     */
    ObjectNode ofField(String definition, String field, String type) {
        ObjectNode result = JSON.createObjectNode();
        JsonNode both =
                attributes.path(sourceDefinition(definition)).path("fields").path(field);
        if (both instanceof ObjectNode object) {
            result.setAll(object);
        }
        JsonNode v3 = onlyInV3.path(sourceDefinition(definition)).path(field);
        for (Map.Entry<String, JsonNode> fact : v3.properties()) {
            if (!fact.getValue().equals(result.get(fact.getKey()))) {
                result.set(fact.getKey() + "3", fact.getValue());
            }
        }
        String element = type.replaceFirst("^(\\[\\]|map\\[.*\\])", "");
        if (!element.equals(type) && elementEnums.has(element)) {
            result.set("elementEnum", elementEnums.path(element));
        }
        return result;
    }

    private String sourceDefinition(String definition) {
        return covers(definition) ? definition : embeddingStructs.getOrDefault(definition, definition);
    }

    private static List<String> toStrings(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(element -> texts.add(element.asString()));
        return texts;
    }
}

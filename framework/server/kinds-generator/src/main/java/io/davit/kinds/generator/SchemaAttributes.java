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

    private static final JsonMapper JSON_MAPPER = JsonMapper.shared();

    private final JsonNode attributes;
    private final JsonNode v3Attributes;
    private final JsonNode enumValuesByElementType;

    /** Maps each embedded struct that is not itself a definition to a struct that embeds it. */
    private final Map<String, String> outerStructByEmbeddedStruct = new HashMap<>();

    SchemaAttributes(
            JsonNode attributes,
            JsonNode v3Attributes,
            JsonNode enumValuesByElementType,
            Collection<GoTypes.Type> types) {
        this.attributes = attributes;
        this.v3Attributes = v3Attributes;
        this.enumValuesByElementType = enumValuesByElementType;
        for (GoTypes.Type type : types) {
            type.fields().stream()
                    .filter(field -> field.isInline() && !hasDefinition(field.type()))
                    .forEach(field -> outerStructByEmbeddedStruct.putIfAbsent(field.type(), type.name()));
        }
    }

    /** Reads the overlay files, given all known types. */
    static SchemaAttributes read(Collection<GoTypes.Type> types) throws IOException {
        return new SchemaAttributes(
                OverlayFiles.readYaml("schema-facts.yaml"),
                OverlayFiles.readYaml("schema-facts-v3.yaml"),
                OverlayFiles.readYaml("element-enums.yaml"),
                types);
    }

    boolean hasDefinition(String definition) {
        return attributes.has(definition);
    }

    List<String> requiredFields(String definition) {
        return toStrings(attributes.path(definitionOrOuterStruct(definition)).path("required"));
    }

    /** Returns the enum values of a field; empty if any value is allowed. */
    List<String> enumValues(String definition, String field) {
        JsonNode v3 = v3Attributes.path(definition).path(field).path("enum");
        return toStrings(
                v3.isArray()
                        ? v3
                        : attributes.path(definition).path("fields").path(field).path("enum"));
    }

    /** Returns a definition's attributes as a JSON object: map type, type, format, kinds and unions. */
    ObjectNode definitionAttributes(String definition) {
        ObjectNode result = JSON_MAPPER.createObjectNode();
        for (Map.Entry<String, JsonNode> attribute : attributes.path(definition).properties()) {
            if (!attribute.getKey().equals("required") && !attribute.getKey().equals("fields")) {
                result.set(attribute.getKey(), attribute.getValue());
            }
        }
        return result;
    }

    /**
     * Returns a field's attributes as a JSON object. {@code default3} and {@code enum3} are the OpenAPI v3 values if
     * they differ, and {@code elementEnum} applies to the elements of a list or map.
     */
    ObjectNode fieldAttributes(String definition, String field, String type) {
        ObjectNode result = JSON_MAPPER.createObjectNode();
        JsonNode both = attributes
                .path(definitionOrOuterStruct(definition))
                .path("fields")
                .path(field);
        if (both instanceof ObjectNode object) {
            result.setAll(object);
        }
        JsonNode v3 = v3Attributes.path(definitionOrOuterStruct(definition)).path(field);
        for (Map.Entry<String, JsonNode> attribute : v3.properties()) {
            if (!attribute.getValue().equals(result.get(attribute.getKey()))) {
                result.set(attribute.getKey() + "3", attribute.getValue());
            }
        }
        String element = type.replaceFirst("^(\\[\\]|map\\[.*\\])", "");
        if (!element.equals(type) && enumValuesByElementType.has(element)) {
            result.set("elementEnum", enumValuesByElementType.path(element));
        }
        return result;
    }

    private String definitionOrOuterStruct(String definition) {
        return hasDefinition(definition)
                ? definition
                : outerStructByEmbeddedStruct.getOrDefault(definition, definition);
    }

    private static List<String> toStrings(JsonNode array) {
        List<String> values = new ArrayList<>();
        array.forEach(element -> values.add(element.asString()));
        return values;
    }
}

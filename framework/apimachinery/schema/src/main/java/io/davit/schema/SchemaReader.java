package io.davit.schema;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses the JSON schema of a custom resource. Large schemas have thousands of fields, so empty values are shared. */
final class SchemaReader {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";

    private SchemaReader() {}

    static Schema read(ObjectNode json) {
        return read(json, SchemaReader::read);
    }

    /** @param subschemaReader reads the schemas of properties, items and additional properties */
    static Schema read(ObjectNode json, Function<ObjectNode, Schema> subschemaReader) {
        Schema.Builder schema = Schema.builder()
                .source(json)
                .type(json.path("type").asString(""))
                .format(json.path("format").asString(""))
                .description(json.path("description").asString(""))
                .nullable(booleanField(json, "nullable"))
                .required(readStrings(json.path("required")))
                .properties(readProperties(json.path("properties"), subschemaReader))
                .enumeration(List.copyOf(json.path("enum").values()))
                .listType(
                        parseListType(json.path(EXTENSION_PREFIX + "list-type").asString("")))
                .listMapKeys(List.copyOf(readStrings(json.path(EXTENSION_PREFIX + "list-map-keys"))))
                .atomicMap(json.path(EXTENSION_PREFIX + "map-type").asString("").equals("atomic"))
                .intOrString(booleanField(json, EXTENSION_PREFIX + "int-or-string"))
                .preservesUnknownFields(booleanField(json, EXTENSION_PREFIX + "preserve-unknown-fields"))
                .embeddedResource(booleanField(json, EXTENSION_PREFIX + "embedded-resource"))
                .constraints(readConstraints(json))
                .allOf(readSchemas(json.path("allOf")))
                .anyOf(readSchemas(json.path("anyOf")))
                .oneOf(readSchemas(json.path("oneOf")));
        JsonNode value = json.get("default");
        if (value != null && !value.isNull()) {
            schema.defaultValue(value);
        }
        if (json.get("items") instanceof ObjectNode items) {
            schema.items(subschemaReader.apply(items));
        }
        if (json.get("not") instanceof ObjectNode not) {
            schema.not(read(not));
        }
        JsonNode additional = json.path("additionalProperties");
        if (additional instanceof ObjectNode values) {
            schema.additionalProperties(subschemaReader.apply(values));
        } else if (additional.isBoolean()) {
            schema.additionalPropertiesAllowed(additional.booleanValue());
        }
        return schema.build();
    }

    private static Constraints readConstraints(ObjectNode json) {
        String pattern = json.path("pattern").asString("");
        Constraints read = new Constraints(
                doubleField(json, "minimum"),
                booleanField(json, "exclusiveMinimum"),
                doubleField(json, "maximum"),
                booleanField(json, "exclusiveMaximum"),
                doubleField(json, "multipleOf"),
                longField(json, "minLength"),
                longField(json, "maxLength"),
                pattern.isEmpty() ? null : new TextPattern(pattern),
                longField(json, "minItems"),
                longField(json, "maxItems"),
                booleanField(json, "uniqueItems"),
                longField(json, "minProperties"),
                longField(json, "maxProperties"));
        return read.equals(Constraints.NONE) ? Constraints.NONE : read;
    }

    private static Map<String, Schema> readProperties(JsonNode json, Function<ObjectNode, Schema> subschemaReader) {
        Map<String, Schema> properties = new LinkedHashMap<>();
        json.properties().forEach(each -> {
            if (each.getValue() instanceof ObjectNode schema) {
                properties.put(each.getKey(), subschemaReader.apply(schema));
            }
        });
        return properties;
    }

    private static List<Schema> readSchemas(JsonNode list) {
        List<Schema> schemas = new ArrayList<>();
        for (JsonNode each : list) {
            if (each instanceof ObjectNode schema) {
                schemas.add(read(schema));
            }
        }
        return List.copyOf(schemas);
    }

    private static Set<String> readStrings(JsonNode list) {
        Set<String> values = new LinkedHashSet<>();
        list.forEach(each -> values.add(each.asString("")));
        return values.isEmpty() ? Set.of() : values;
    }

    private static ListType parseListType(String word) {
        return switch (word) {
            case "set" -> ListType.SET;
            case "map" -> ListType.MAP;
            default -> ListType.ATOMIC;
        };
    }

    private static boolean booleanField(ObjectNode json, String name) {
        return json.path(name).asBoolean(false);
    }

    private static @Nullable Double doubleField(ObjectNode json, String name) {
        JsonNode value = json.path(name);
        return value.isNumber() ? Double.valueOf(value.doubleValue()) : null;
    }

    private static @Nullable Long longField(ObjectNode json, String name) {
        JsonNode value = json.path(name);
        return value.canConvertToLong() && value.canConvertToExactIntegral() ? Long.valueOf(value.longValue()) : null;
    }
}

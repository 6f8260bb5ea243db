package io.davit.kinds.type;

import io.davit.model.GroupVersionKind;
import io.davit.schema.ListType;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The schemas of the built-in kinds, derived lazily from their Go types.
 *
 * <p>They have no descriptions, which only OpenAPI needs.
 */
public final class BuiltInSchemas {

    private static final Map<String, Schema> SCHEMAS_BY_DEFINITION = new ConcurrentHashMap<>();

    private BuiltInSchemas() {}

    /**
     * Returns the schema of a built-in kind, including kinds without their own resource, such as lists, {@code Scale}
     * and {@code DeleteOptions}.
     */
    public static Schema schemaFor(GroupVersionKind kind) {
        StructType type = TypeTable.get().findByKind(kind);
        if (type == null) {
            throw new IllegalArgumentException("no Go type is registered for " + kind);
        }
        return schemaFor(type);
    }

    /** Returns the schema of a definition. {@link Schema#reference()} is the definition's name. */
    public static Schema schemaFor(StructType type) {
        return Schema.builder()
                .reference(type.name(), () -> definitionSchema(type))
                .build();
    }

    private static Schema definitionSchema(StructType type) {
        Schema cached = SCHEMAS_BY_DEFINITION.get(type.name());
        if (cached == null) {
            cached = buildSchema(type);
            SCHEMAS_BY_DEFINITION.put(type.name(), cached);
        }
        return cached;
    }

    private static Schema buildSchema(StructType type) {
        Map<String, Schema> properties = new LinkedHashMap<>();
        Set<String> required = new LinkedHashSet<>();
        for (Field field : type.fields()) {
            properties.put(field.name(), fieldSchema(field));
            if (field.required()) {
                required.add(field.name());
            }
        }
        return Schema.builder()
                .type("object")
                .properties(properties)
                .required(required)
                .atomicMap(type.attributes().path("mapType").asString("").equals("atomic"))
                .build();
    }

    private static Schema fieldSchema(Field field) {
        Schema.Builder schema = builderFor(field.type());
        JsonNode attributes = field.attributes();
        switch (attributes.path("listType").asString("")) {
            case "map" -> schema.listType(ListType.MAP).listMapKeys(field.stringListAttribute("listMapKeys"));
            case "set" -> schema.listType(ListType.SET);
            default -> schema.listType(ListType.ATOMIC);
        }
        schema.atomicMap(attributes.path("mapType").asString("").equals("atomic"));
        schema.granularMap(attributes.path("mapType").asString("").equals("granular"));
        if (attributes.has("patchStrategy")) {
            schema.patchStrategies(
                    Set.of(attributes.path("patchStrategy").asString().split(",")));
        }
        schema.patchMergeKey(attributes.path("patchMergeKey").asString(""));
        if (attributes.has("format")) {
            schema.format(attributes.path("format").asString());
        }
        if (attributes.has("enum")) {
            List<JsonNode> values = new ArrayList<>();
            attributes.path("enum").forEach(values::add);
            schema.enumeration(values);
        }
        if (attributes.has("default3")) {
            schema.defaultValue(attributes.path("default3"));
        }
        return schema.build();
    }

    private static Schema.Builder builderFor(GoType type) {
        return switch (type) {
            case GoType.Basic basic -> primitiveSchema(basic.primitive());
            case GoType.Bytes ignored -> Schema.builder().type("string").format("byte");
            case GoType.ListOf list ->
                Schema.builder().type("array").items(builderFor(list.element()).build());
            case GoType.MapOf map ->
                Schema.builder()
                        .type("object")
                        .additionalProperties(builderFor(map.value()).build());
            case GoType.Pointer pointer -> builderFor(pointer.target());
            case GoType.Any ignored -> Schema.builder();
            case StructType struct -> Schema.builder().reference(struct.name(), () -> definitionSchema(struct));
            case GoType.Custom custom -> {
                Schema customSchema = customSchema(custom.encoding());
                yield Schema.builder().reference(custom.name(), () -> customSchema);
            }
        };
    }

    private static Schema.Builder primitiveSchema(GoType.Primitive primitive) {
        return switch (primitive) {
            case BOOL -> Schema.builder().type("boolean");
            case STRING -> Schema.builder().type("string");
            case INT32 -> Schema.builder().type("integer").format("int32");
            case INT64 -> Schema.builder().type("integer").format("int64");
            case FLOAT64 -> Schema.builder().type("number").format("double");
        };
    }

    private static Schema customSchema(GoType.CustomEncoding encoding) {
        return switch (encoding) {
            case TIME, MICRO_TIME ->
                Schema.builder().type("string").format("date-time").build();
            case QUANTITY -> Schema.builder().type("string").build();
            case INT_OR_STRING ->
                Schema.builder()
                        .type("string")
                        .format("int-or-string")
                        .intOrString(true)
                        .build();
            case RAW_EXTENSION, FIELDS_V1 -> Schema.builder().type("object").build();
            case JSON, SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL, SCHEMA_OR_STRINGS ->
                Schema.builder().build();
        };
    }
}

package io.davit.kinds.openapi;

import io.davit.kinds.type.Descriptions;
import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects the built-in definitions that an OpenAPI document references, transitively. */
final class BuiltInDefinitions {

    static final String META_PREFIX = "io.k8s.apimachinery.pkg.apis.meta.v1.";
    static final String PATCH_DEFINITION = META_PREFIX + "Patch";

    /** The kinds that are registered in every group and version, and list them all. */
    private static final Set<String> KINDS_IN_EVERY_GROUP =
            Set.of(META_PREFIX + "DeleteOptions", META_PREFIX + "WatchEvent");

    private final OpenApiVersion dialect;
    private final List<GroupVersion> groupVersions;
    private final TypeTable typeTable = TypeTable.get();
    private final Map<String, ObjectNode> definitions = new TreeMap<>();
    private final Deque<String> pendingDefinitions = new ArrayDeque<>();

    /**
     * @param groupVersions the group versions that the document covers
     */
    BuiltInDefinitions(OpenApiVersion dialect, List<GroupVersion> groupVersions) {
        this.dialect = dialect;
        this.groupVersions = groupVersions;
    }

    /** Returns the {@code $ref} value of a definition, and adds the definition to {@link #buildDefinitions}. */
    String registerAndGetRef(String definition) {
        if (!definitions.containsKey(definition) && !pendingDefinitions.contains(definition)) {
            pendingDefinitions.add(definition);
        }
        return dialect.toRef(definition);
    }

    /** Returns all definitions referenced so far, by name. */
    ObjectNode buildDefinitions() {
        while (!pendingDefinitions.isEmpty()) {
            String name = pendingDefinitions.remove();
            if (!definitions.containsKey(name)) {
                definitions.put(name, buildDefinition(name));
            }
        }
        ObjectNode all = Json.object();
        definitions.forEach(all::set);
        return all;
    }

    private ObjectNode buildDefinition(String name) {
        StructType struct = typeTable.findStruct(name);
        if (struct != null) {
            return structSchema(struct);
        }
        return name.equals(PATCH_DEFINITION)
                ? schemaWithDescription(StaticDescriptions.PATCH_DESCRIPTION).put("type", "object")
                : customEncodingSchema((GoType.Custom) typeTable.resolveType(name));
    }

    private ObjectNode structSchema(StructType type) {
        Descriptions.Description descriptions = Descriptions.get().forDefinition(type.name());
        ObjectNode schema = schemaWithDescription(descriptions.text());
        schema.put("type", "object");
        ArrayNode required = Json.array();
        Map<String, ObjectNode> properties = new TreeMap<>();
        for (Field field : type.fields()) {
            if (field.required()) {
                required.add(field.name());
            }
            properties.put(field.name(), propertySchema(field, descriptions.field(field.name())));
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        if (!properties.isEmpty()) {
            properties.forEach(schema.withObject("properties")::set);
        }
        JsonNode attributes = type.attributes();
        addGroupVersionKinds(type, attributes, schema);
        if (attributes.has("mapType")) {
            schema.set("x-kubernetes-map-type", attributes.path("mapType"));
        }
        if (attributes.has("unions")) {
            schema.set("x-kubernetes-unions", attributes.path("unions"));
        }
        return schema;
    }

    private void addGroupVersionKinds(StructType type, JsonNode attributes, ObjectNode schema) {
        if (KINDS_IN_EVERY_GROUP.contains(type.name())) {
            Set<GroupVersion> allVersions =
                    new TreeSet<>(Comparator.comparing(GroupVersion::group).thenComparing(GroupVersion::version));
            allVersions.add(new GroupVersion("", "v1"));
            allVersions.addAll(groupVersions);
            ArrayNode kinds = schema.putArray("x-kubernetes-group-version-kind");
            allVersions.forEach(groupVersion -> kinds.add(GvkExtension.toJson(groupVersion.kind(type.simpleName()))));
        } else if (attributes.path("kind").isObject()) {
            schema.putArray("x-kubernetes-group-version-kind").add(attributes.path("kind"));
        }
    }

    private ObjectNode propertySchema(Field field, String description) {
        ObjectNode schema = schemaWithDescription(description);
        JsonNode attributes = field.attributes();
        addTypeKeywords(field.type(), attributes, schema, true);
        if (attributes.has("format")) {
            schema.set("format", attributes.path("format"));
        }
        if (dialect == OpenApiVersion.V3 && attributes.has("default3")) {
            schema.set("default", attributes.path("default3"));
        }
        JsonNode values = dialect == OpenApiVersion.V3 && attributes.has("enum3")
                ? attributes.path("enum3")
                : attributes.path("enum");
        if (values.isArray()) {
            schema.set("enum", values);
        }
        copyAttribute(attributes, "listMapKeys", schema, "x-kubernetes-list-map-keys");
        copyAttribute(attributes, "listType", schema, "x-kubernetes-list-type");
        copyAttribute(attributes, "mapType", schema, "x-kubernetes-map-type");
        copyAttribute(attributes, "patchMergeKey", schema, "x-kubernetes-patch-merge-key");
        copyAttribute(attributes, "patchStrategy", schema, "x-kubernetes-patch-strategy");
        return schema.size() == 1 && schema.has("allOf")
                ? (ObjectNode) schema.path("allOf").path(0)
                : schema;
    }

    private static void copyAttribute(JsonNode attributes, String attribute, ObjectNode schema, String name) {
        if (attributes.has(attribute)) {
            schema.set(name, attributes.path(attribute));
        }
    }

    /** Adds the keywords that follow from the Go type. In v3, non-pointer structs default to an empty object. */
    private void addTypeKeywords(GoType type, JsonNode attributes, ObjectNode schema, boolean property) {
        switch (type) {
            case GoType.Pointer pointer -> {
                addTypeKeywords(pointer.target(), attributes, schema, property);
                schema.remove("default");
            }
            case GoType.Basic basic -> addPrimitiveType(basic.primitive(), schema);
            case GoType.Bytes ignored -> schema.put("type", "string").put("format", "byte");
            case GoType.ListOf list ->
                schema.put("type", "array").set("items", elementSchema(list.element(), attributes.path("elementEnum")));
            case GoType.MapOf map ->
                schema.put("type", "object")
                        .set("additionalProperties", elementSchema(map.value(), attributes.path("elementEnum")));
            case StructType struct -> {
                if (dialect == OpenApiVersion.V3) {
                    schema.putObject("default");
                }
                addReference(struct.name(), schema, true);
            }
            case GoType.Custom custom -> addReference(custom.name(), schema, property);
            case GoType.Any ignored -> {}
        }
    }

    /**
     * Adds a reference. OpenAPI v3 ignores the siblings of {@code $ref}, so it is wrapped in {@code allOf} if it has
     * any.
     */
    private void addReference(String definition, ObjectNode schema, boolean hasSiblings) {
        String reference = registerAndGetRef(definition);
        if (dialect == OpenApiVersion.V3 && hasSiblings) {
            schema.putArray("allOf").addObject().put("$ref", reference);
        } else {
            schema.put("$ref", reference);
        }
    }

    private ObjectNode elementSchema(GoType type, JsonNode values) {
        ObjectNode schema = Json.object();
        addTypeKeywords(type, values, schema, false);
        if (dialect == OpenApiVersion.V3) {
            if (type instanceof GoType.Basic basic) {
                switch (basic.primitive()) {
                    case STRING -> schema.put("default", "");
                    case BOOL -> schema.put("default", false);
                    case INT32, INT64, FLOAT64 -> schema.put("default", 0);
                }
            }
        }
        if (values.isArray()) {
            schema.set("enum", values);
        }
        return schema;
    }

    private static void addPrimitiveType(GoType.Primitive primitive, ObjectNode schema) {
        switch (primitive) {
            case BOOL -> schema.put("type", "boolean");
            case STRING -> schema.put("type", "string");
            case INT32 -> schema.put("type", "integer").put("format", "int32");
            case INT64 -> schema.put("type", "integer").put("format", "int64");
            case FLOAT64 -> schema.put("type", "number").put("format", "double");
        }
    }

    private ObjectNode customEncodingSchema(GoType.Custom type) {
        String description = Descriptions.get().forDefinition(type.name()).text();
        ObjectNode schema = schemaWithDescription(
                description.isEmpty() ? StaticDescriptions.descriptionOf(type.encoding()) : description);
        boolean v3 = dialect == OpenApiVersion.V3;
        switch (type.encoding()) {
            case TIME, MICRO_TIME -> schema.put("type", "string").put("format", "date-time");
            case QUANTITY -> {
                if (v3) {
                    addOneOf(schema, "string", "number");
                } else {
                    schema.put("type", "string");
                }
            }
            case INT_OR_STRING -> {
                schema.put("format", "int-or-string");
                if (v3) {
                    addOneOf(schema, "integer", "string");
                } else {
                    schema.put("type", "string");
                }
            }
            case RAW_EXTENSION, FIELDS_V1 -> schema.put("type", "object");
            case JSON, SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL, SCHEMA_OR_STRINGS -> {}
        }
        return schema;
    }

    private static void addOneOf(ObjectNode schema, String... types) {
        ArrayNode choices = schema.putArray("oneOf");
        for (String type : types) {
            choices.addObject().put("type", type);
        }
    }

    private static ObjectNode schemaWithDescription(String description) {
        ObjectNode schema = Json.object();
        if (!description.isEmpty()) {
            schema.put("description", description);
        }
        return schema;
    }
}

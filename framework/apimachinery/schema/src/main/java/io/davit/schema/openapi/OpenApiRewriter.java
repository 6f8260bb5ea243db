package io.davit.schema.openapi;

import io.davit.model.json.Json;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Rewrites the schema of a custom resource for OpenAPI version 2 or 3. */
final class OpenApiRewriter {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";
    private static final String OBJECT_META_DEFINITION = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";
    private static final String API_CONVENTIONS_LINK =
            " More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#";
    private static final String METADATA_DESCRIPTION =
            "Standard object's metadata." + API_CONVENTIONS_LINK + "metadata";

    /** The keywords that are published unchanged. */
    private static final Set<String> COPIED_KEYWORDS = Set.of(
            "type",
            "title",
            "description",
            "example",
            "externalDocs",
            "nullable",
            "format",
            "maximum",
            "exclusiveMaximum",
            "minimum",
            "exclusiveMinimum",
            "maxLength",
            "minLength",
            "pattern",
            "maxItems",
            "minItems",
            "uniqueItems",
            "multipleOf",
            "enum",
            "maxProperties",
            "minProperties",
            "required",
            EXTENSION_PREFIX + "preserve-unknown-fields",
            EXTENSION_PREFIX + "embedded-resource",
            EXTENSION_PREFIX + "int-or-string",
            EXTENSION_PREFIX + "list-type",
            EXTENSION_PREFIX + "list-map-keys",
            EXTENSION_PREFIX + "map-type",
            EXTENSION_PREFIX + "validations");

    private static final List<String> JUNCTOR_KEYWORDS = List.of("allOf", "anyOf", "oneOf");

    private final boolean openApiV2;

    /**
     * @param openApiV2 true for OpenAPI v2
     */
    OpenApiRewriter(boolean openApiV2) {
        this.openApiV2 = openApiV2;
    }

    /** Rewrites the root schema of an object. */
    ObjectNode rewriteRoot(ObjectNode source) {
        ObjectNode object = rewrite(source);
        ObjectNode properties = getOrCreateProperties(object);
        properties.set(
                "apiVersion",
                stringSchema(
                        "APIVersion defines the versioned schema of this representation of an object. Servers should convert"
                                + " recognized schemas to the latest internal value, and may reject unrecognized values."
                                + API_CONVENTIONS_LINK + "resources"));
        properties.set(
                "kind",
                stringSchema(
                        "Kind is a string value representing the REST resource this object represents. Servers may infer this"
                                + " from the endpoint the client submits requests to. Cannot be updated. In CamelCase."
                                + API_CONVENTIONS_LINK + "types-kinds"));
        properties.set("metadata", metadataSchema());
        return object;
    }

    private ObjectNode rewrite(JsonNode source) {
        ObjectNode schema = Json.object();
        source.properties().forEach(keyword -> {
            if (COPIED_KEYWORDS.contains(keyword.getKey())
                    && !keyword.getValue().isNull()) {
                schema.set(keyword.getKey(), keyword.getValue().deepCopy());
            }
        });
        rewriteStructure(source, schema);
        if (openApiV2) {
            dropUnsupportedInV2(source, schema);
        } else {
            if (source.hasNonNull("default")) {
                schema.set("default", source.path("default").deepCopy());
            }
            rewriteJunctors(source, schema);
        }
        if (source.path(EXTENSION_PREFIX + "embedded-resource").asBoolean(false)
                && !(openApiV2 && preservesUnknownFields(source))) {
            addEmbeddedResourceFields(schema);
        }
        return schema;
    }

    private void rewriteStructure(JsonNode source, ObjectNode schema) {
        if (source.path("properties").isObject()) {
            ObjectNode properties = schema.putObject("properties");
            source.path("properties")
                    .properties()
                    .forEach(each -> properties.set(each.getKey(), rewrite(each.getValue())));
        }
        if (source.path("items").isObject()) {
            schema.set("items", rewrite(source.path("items")));
        }
        JsonNode additional = source.path("additionalProperties");
        if (additional.isObject()) {
            schema.set("additionalProperties", rewrite(additional));
        } else if (additional.isBoolean()) {
            schema.set("additionalProperties", additional);
        }
    }

    private void rewriteJunctors(JsonNode source, ObjectNode schema) {
        for (String keyword : JUNCTOR_KEYWORDS) {
            if (!source.path(keyword).isEmpty()) {
                ArrayNode list = schema.putArray(keyword);
                source.path(keyword).forEach(each -> list.add(rewriteValueValidation(each)));
            }
        }
        if (source.path("not").isObject()) {
            schema.set("not", rewriteValueValidation(source.path("not")));
        }
        if (source.path(EXTENSION_PREFIX + "int-or-string").asBoolean(false) && !declaresIntOrString(source)) {
            if (schema.has("anyOf")) {
                ArrayNode allOf = Json.array();
                allOf.addObject().set("anyOf", intOrStringAnyOf());
                schema.path("allOf").forEach(allOf::add);
                schema.set("allOf", allOf);
            } else {
                schema.set("anyOf", intOrStringAnyOf());
            }
        }
    }

    /** Rewrites a value validation like a schema, without adding fields. */
    private ObjectNode rewriteValueValidation(JsonNode source) {
        ObjectNode condition = rewrite(source);
        condition.remove(List.of(EXTENSION_PREFIX + "embedded-resource"));
        return condition;
    }

    private static boolean declaresIntOrString(JsonNode source) {
        return Json.same(source.path("anyOf"), intOrStringAnyOf())
                || Json.same(source.path("allOf").path(0).path("anyOf"), intOrStringAnyOf());
    }

    private static ArrayNode intOrStringAnyOf() {
        ArrayNode types = Json.array();
        types.addObject().put("type", "integer");
        types.addObject().put("type", "string");
        return types;
    }

    /** Drops what OpenAPI v2 cannot express correctly. */
    private void dropUnsupportedInV2(JsonNode source, ObjectNode schema) {
        if (source.path("nullable").asBoolean(false)) {
            schema.remove(List.of("type", "nullable", "items", "properties"));
        }
        if (preservesUnknownFields(source)) {
            schema.remove(List.of("items", "properties"));
            if (hasType("object", schema)) {
                schema.remove("type");
            }
        }
        if (hasType("array", schema) && !schema.has("items")) {
            schema.remove("type");
        }
        if (source.path("additionalProperties").path("nullable").asBoolean(false)) {
            schema.remove("required");
        }
        if (schema.get("required") instanceof ArrayNode required) {
            required.removeIf(name -> source.path("properties")
                    .path(name.asString(""))
                    .path("nullable")
                    .asBoolean(false));
            if (required.isEmpty()) {
                schema.remove("required");
            }
        }
    }

    private static boolean hasType(String type, ObjectNode schema) {
        return schema.path("type").asString("").equals(type);
    }

    private static boolean preservesUnknownFields(JsonNode source) {
        return source.path(EXTENSION_PREFIX + "preserve-unknown-fields").asBoolean(false);
    }

    private void addEmbeddedResourceFields(ObjectNode schema) {
        ObjectNode properties = getOrCreateProperties(schema);
        properties.set(
                "apiVersion",
                stringSchema("apiVersion defines the versioned schema of this representation of an object."
                        + API_CONVENTIONS_LINK + "resources"));
        properties.set(
                "kind",
                stringSchema("kind is a string value representing the type of this object. In CamelCase."
                        + API_CONVENTIONS_LINK + "types-kinds"));
        properties.set("metadata", metadataSchema());
        ArrayNode required =
                schema.get("required") instanceof ArrayNode existing ? existing : schema.putArray("required");
        for (String name : List.of("kind", "apiVersion")) {
            if (required.valueStream().noneMatch(each -> each.asString("").equals(name))) {
                required.add(name);
            }
        }
    }

    private static ObjectNode getOrCreateProperties(ObjectNode schema) {
        return schema.get("properties") instanceof ObjectNode existing ? existing : schema.putObject("properties");
    }

    private static ObjectNode stringSchema(String description) {
        return Json.object().put("description", description).put("type", "string");
    }

    private ObjectNode metadataSchema() {
        ObjectNode metadata = Json.object().put("description", METADATA_DESCRIPTION);
        if (openApiV2) {
            return metadata.put("$ref", "#/definitions/" + OBJECT_META_DEFINITION);
        }
        metadata.putArray("allOf").addObject().put("$ref", "#/components/schemas/" + OBJECT_META_DEFINITION);
        return metadata;
    }
}

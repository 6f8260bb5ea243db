package io.davit.schema.crd;

import io.davit.model.json.Json;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Prints parts of a CustomResourceDefinition in messages like kube-apiserver, which shows its internal structures with all their fields.
 *
 * @see <a href="https://pkg.go.dev/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions#JSONSchemaProps">JSONSchemaProps</a>
 */
final class InternalCrdFormatter {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";

    private InternalCrdFormatter() {}

    static JsonNode convertSchema(@Nullable JsonNode source) {
        if (source == null || !source.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode target = Json.object();
        target.set("ID", stringField(source, "id"));
        target.set("Schema", stringField(source, "$schema"));
        target.set("Ref", fieldWithSortedKeys(source, "$ref"));
        target.set("Description", stringField(source, "description"));
        target.set("Type", stringField(source, "type"));
        target.set("Nullable", booleanField(source, "nullable"));
        target.set("Format", stringField(source, "format"));
        target.set("Title", stringField(source, "title"));
        target.set("Default", fieldWithSortedKeys(source, "default"));
        target.set("Maximum", fieldWithSortedKeys(source, "maximum"));
        target.set("ExclusiveMaximum", booleanField(source, "exclusiveMaximum"));
        target.set("Minimum", fieldWithSortedKeys(source, "minimum"));
        target.set("ExclusiveMinimum", booleanField(source, "exclusiveMinimum"));
        target.set("MaxLength", fieldWithSortedKeys(source, "maxLength"));
        target.set("MinLength", fieldWithSortedKeys(source, "minLength"));
        target.set("Pattern", stringField(source, "pattern"));
        target.set("MaxItems", fieldWithSortedKeys(source, "maxItems"));
        target.set("MinItems", fieldWithSortedKeys(source, "minItems"));
        target.set("UniqueItems", booleanField(source, "uniqueItems"));
        target.set("MultipleOf", fieldWithSortedKeys(source, "multipleOf"));
        target.set("Enum", fieldWithSortedKeys(source, "enum"));
        target.set("MaxProperties", fieldWithSortedKeys(source, "maxProperties"));
        target.set("MinProperties", fieldWithSortedKeys(source, "minProperties"));
        target.set("Required", fieldWithSortedKeys(source, "required"));
        target.set("Items", convertItems(source.path("items")));
        target.set("AllOf", convertList(source.path("allOf"), InternalCrdFormatter::convertSchema));
        target.set("OneOf", convertList(source.path("oneOf"), InternalCrdFormatter::convertSchema));
        target.set("AnyOf", convertList(source.path("anyOf"), InternalCrdFormatter::convertSchema));
        target.set("Not", convertSchema(source.path("not")));
        target.set("Properties", convertMap(source.path("properties"), InternalCrdFormatter::convertSchema));
        target.set("AdditionalProperties", convertSchemaOrBoolean(source.path("additionalProperties")));
        target.set(
                "PatternProperties", convertMap(source.path("patternProperties"), InternalCrdFormatter::convertSchema));
        target.set("Dependencies", convertMap(source.path("dependencies"), InternalCrdFormatter::convertDependency));
        target.set("AdditionalItems", convertSchemaOrBoolean(source.path("additionalItems")));
        target.set("Definitions", convertMap(source.path("definitions"), InternalCrdFormatter::convertSchema));
        target.set("ExternalDocs", convertExternalDocs(source.path("externalDocs")));
        target.set("Example", fieldWithSortedKeys(source, "example"));
        target.set("XPreserveUnknownFields", fieldWithSortedKeys(source, EXTENSION_PREFIX + "preserve-unknown-fields"));
        target.set("XEmbeddedResource", booleanField(source, EXTENSION_PREFIX + "embedded-resource"));
        target.set("XIntOrString", booleanField(source, EXTENSION_PREFIX + "int-or-string"));
        target.set("XListMapKeys", fieldWithSortedKeys(source, EXTENSION_PREFIX + "list-map-keys"));
        target.set("XListType", fieldWithSortedKeys(source, EXTENSION_PREFIX + "list-type"));
        target.set("XMapType", fieldWithSortedKeys(source, EXTENSION_PREFIX + "map-type"));
        target.set(
                "XValidations",
                convertList(source.path(EXTENSION_PREFIX + "validations"), InternalCrdFormatter::convertRule));
        return target;
    }

    /** Formats the value of a per-version field; null if it is absent. */
    static JsonNode convertVersionField(String field, @Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return NullNode.getInstance();
        }
        return switch (field) {
            case "schema" -> Json.object().set("OpenAPIV3Schema", convertSchema(value.path("openAPIV3Schema")));
            case "subresources" -> convertSubresources(value);
            case "additionalPrinterColumns" -> convertList(value, InternalCrdFormatter::convertColumn);
            default -> convertList(value, each -> Json.object().set("JSONPath", stringField(each, "jsonPath")));
        };
    }

    private static JsonNode convertSubresources(JsonNode value) {
        ObjectNode all = Json.object();
        all.set("Status", value.path("status").isObject() ? Json.object() : NullNode.getInstance());
        JsonNode scale = value.path("scale");
        if (!scale.isObject()) {
            return all.putNull("Scale");
        }
        ObjectNode paths = all.putObject("Scale");
        paths.set("SpecReplicasPath", stringField(scale, "specReplicasPath"));
        paths.set("StatusReplicasPath", stringField(scale, "statusReplicasPath"));
        paths.set("LabelSelectorPath", fieldWithSortedKeys(scale, "labelSelectorPath"));
        return all;
    }

    private static JsonNode convertColumn(JsonNode source) {
        ObjectNode column = Json.object();
        column.set("Name", stringField(source, "name"));
        column.set("Type", stringField(source, "type"));
        column.set("Format", stringField(source, "format"));
        column.set("Description", stringField(source, "description"));
        column.put("Priority", source.path("priority").asInt(0));
        column.set("JSONPath", stringField(source, "jsonPath"));
        return column;
    }

    private static JsonNode convertRule(JsonNode source) {
        ObjectNode rule = Json.object();
        rule.set("Rule", stringField(source, "rule"));
        rule.set("Message", stringField(source, "message"));
        rule.set("MessageExpression", stringField(source, "messageExpression"));
        rule.set("Reason", fieldWithSortedKeys(source, "reason"));
        rule.set("FieldPath", stringField(source, "fieldPath"));
        rule.set("OptionalOldSelf", fieldWithSortedKeys(source, "optionalOldSelf"));
        return rule;
    }

    private static JsonNode convertItems(JsonNode items) {
        if (!items.isContainer()) {
            return NullNode.getInstance();
        }
        ObjectNode union = Json.object();
        union.set("Schema", items.isObject() ? convertSchema(items) : NullNode.getInstance());
        union.set("JSONSchemas", convertList(items, InternalCrdFormatter::convertSchema));
        return union;
    }

    private static JsonNode convertSchemaOrBoolean(JsonNode value) {
        if (!value.isObject() && !value.isBoolean()) {
            return NullNode.getInstance();
        }
        ObjectNode union = Json.object();
        union.set("Allows", BooleanNode.valueOf(value.isObject() || value.booleanValue()));
        union.set("Schema", convertSchema(value));
        return union;
    }

    private static JsonNode convertDependency(JsonNode value) {
        ObjectNode union = Json.object();
        union.set("Schema", convertSchema(value));
        union.set("Property", value.isArray() ? value : NullNode.getInstance());
        return union;
    }

    private static JsonNode convertExternalDocs(JsonNode source) {
        if (!source.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode documents = Json.object();
        documents.set("Description", stringField(source, "description"));
        documents.set("URL", stringField(source, "url"));
        return documents;
    }

    private static JsonNode convertList(JsonNode source, UnaryOperator<JsonNode> converter) {
        if (!source.isArray()) {
            return NullNode.getInstance();
        }
        ArrayNode list = Json.array();
        source.forEach(each -> list.add(converter.apply(each)));
        return list;
    }

    private static JsonNode convertMap(JsonNode source, UnaryOperator<JsonNode> converter) {
        if (!source.isObject()) {
            return NullNode.getInstance();
        }
        TreeMap<String, JsonNode> sorted = new TreeMap<>();
        source.properties().forEach(each -> sorted.put(each.getKey(), converter.apply(each.getValue())));
        ObjectNode map = Json.object();
        sorted.forEach(map::set);
        return map;
    }

    private static JsonNode stringField(JsonNode source, String field) {
        return StringNode.valueOf(source.path(field).asString(""));
    }

    private static JsonNode booleanField(JsonNode source, String field) {
        return BooleanNode.valueOf(source.path(field).asBoolean(false));
    }

    /** Returns a field's value with sorted keys; null if it is absent. */
    private static JsonNode fieldWithSortedKeys(JsonNode source, String field) {
        return source.hasNonNull(field) ? Json.sorted(source.path(field)) : NullNode.getInstance();
    }
}

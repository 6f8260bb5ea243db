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
final class CrdPrinter {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";

    private CrdPrinter() {}

    static JsonNode schema(@Nullable JsonNode from) {
        if (from == null || !from.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode to = Json.object();
        to.set("ID", text(from, "id"));
        to.set("Schema", text(from, "$schema"));
        to.set("Ref", sortedField(from, "$ref"));
        to.set("Description", text(from, "description"));
        to.set("Type", text(from, "type"));
        to.set("Nullable", flag(from, "nullable"));
        to.set("Format", text(from, "format"));
        to.set("Title", text(from, "title"));
        to.set("Default", sortedField(from, "default"));
        to.set("Maximum", sortedField(from, "maximum"));
        to.set("ExclusiveMaximum", flag(from, "exclusiveMaximum"));
        to.set("Minimum", sortedField(from, "minimum"));
        to.set("ExclusiveMinimum", flag(from, "exclusiveMinimum"));
        to.set("MaxLength", sortedField(from, "maxLength"));
        to.set("MinLength", sortedField(from, "minLength"));
        to.set("Pattern", text(from, "pattern"));
        to.set("MaxItems", sortedField(from, "maxItems"));
        to.set("MinItems", sortedField(from, "minItems"));
        to.set("UniqueItems", flag(from, "uniqueItems"));
        to.set("MultipleOf", sortedField(from, "multipleOf"));
        to.set("Enum", sortedField(from, "enum"));
        to.set("MaxProperties", sortedField(from, "maxProperties"));
        to.set("MinProperties", sortedField(from, "minProperties"));
        to.set("Required", sortedField(from, "required"));
        to.set("Items", items(from.path("items")));
        to.set("AllOf", list(from.path("allOf"), CrdPrinter::schema));
        to.set("OneOf", list(from.path("oneOf"), CrdPrinter::schema));
        to.set("AnyOf", list(from.path("anyOf"), CrdPrinter::schema));
        to.set("Not", schema(from.path("not")));
        to.set("Properties", map(from.path("properties"), CrdPrinter::schema));
        to.set("AdditionalProperties", schemaOrBoolean(from.path("additionalProperties")));
        to.set("PatternProperties", map(from.path("patternProperties"), CrdPrinter::schema));
        to.set("Dependencies", map(from.path("dependencies"), CrdPrinter::dependency));
        to.set("AdditionalItems", schemaOrBoolean(from.path("additionalItems")));
        to.set("Definitions", map(from.path("definitions"), CrdPrinter::schema));
        to.set("ExternalDocs", externalDocs(from.path("externalDocs")));
        to.set("Example", sortedField(from, "example"));
        to.set("XPreserveUnknownFields", sortedField(from, EXTENSION_PREFIX + "preserve-unknown-fields"));
        to.set("XEmbeddedResource", flag(from, EXTENSION_PREFIX + "embedded-resource"));
        to.set("XIntOrString", flag(from, EXTENSION_PREFIX + "int-or-string"));
        to.set("XListMapKeys", sortedField(from, EXTENSION_PREFIX + "list-map-keys"));
        to.set("XListType", sortedField(from, EXTENSION_PREFIX + "list-type"));
        to.set("XMapType", sortedField(from, EXTENSION_PREFIX + "map-type"));
        to.set("XValidations", list(from.path(EXTENSION_PREFIX + "validations"), CrdPrinter::rule));
        return to;
    }

    /** Formats the value of a per-version field; null if it is absent. */
    static JsonNode versionField(String field, @Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return NullNode.getInstance();
        }
        return switch (field) {
            case "schema" -> Json.object().set("OpenAPIV3Schema", schema(value.path("openAPIV3Schema")));
            case "subresources" -> subresources(value);
            case "additionalPrinterColumns" -> list(value, CrdPrinter::column);
            default -> list(value, each -> Json.object().set("JSONPath", text(each, "jsonPath")));
        };
    }

    private static JsonNode subresources(JsonNode value) {
        ObjectNode all = Json.object();
        all.set("Status", value.path("status").isObject() ? Json.object() : NullNode.getInstance());
        JsonNode scale = value.path("scale");
        if (!scale.isObject()) {
            return all.putNull("Scale");
        }
        ObjectNode paths = all.putObject("Scale");
        paths.set("SpecReplicasPath", text(scale, "specReplicasPath"));
        paths.set("StatusReplicasPath", text(scale, "statusReplicasPath"));
        paths.set("LabelSelectorPath", sortedField(scale, "labelSelectorPath"));
        return all;
    }

    private static JsonNode column(JsonNode from) {
        ObjectNode column = Json.object();
        column.set("Name", text(from, "name"));
        column.set("Type", text(from, "type"));
        column.set("Format", text(from, "format"));
        column.set("Description", text(from, "description"));
        column.put("Priority", from.path("priority").asInt(0));
        column.set("JSONPath", text(from, "jsonPath"));
        return column;
    }

    private static JsonNode rule(JsonNode from) {
        ObjectNode rule = Json.object();
        rule.set("Rule", text(from, "rule"));
        rule.set("Message", text(from, "message"));
        rule.set("MessageExpression", text(from, "messageExpression"));
        rule.set("Reason", sortedField(from, "reason"));
        rule.set("FieldPath", text(from, "fieldPath"));
        rule.set("OptionalOldSelf", sortedField(from, "optionalOldSelf"));
        return rule;
    }

    private static JsonNode items(JsonNode items) {
        if (!items.isContainer()) {
            return NullNode.getInstance();
        }
        ObjectNode union = Json.object();
        union.set("Schema", items.isObject() ? schema(items) : NullNode.getInstance());
        union.set("JSONSchemas", list(items, CrdPrinter::schema));
        return union;
    }

    private static JsonNode schemaOrBoolean(JsonNode value) {
        if (!value.isObject() && !value.isBoolean()) {
            return NullNode.getInstance();
        }
        ObjectNode union = Json.object();
        union.set("Allows", BooleanNode.valueOf(value.isObject() || value.booleanValue()));
        union.set("Schema", schema(value));
        return union;
    }

    private static JsonNode dependency(JsonNode value) {
        ObjectNode union = Json.object();
        union.set("Schema", schema(value));
        union.set("Property", value.isArray() ? value : NullNode.getInstance());
        return union;
    }

    private static JsonNode externalDocs(JsonNode from) {
        if (!from.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode documents = Json.object();
        documents.set("Description", text(from, "description"));
        documents.set("URL", text(from, "url"));
        return documents;
    }

    private static JsonNode list(JsonNode from, UnaryOperator<JsonNode> converter) {
        if (!from.isArray()) {
            return NullNode.getInstance();
        }
        ArrayNode list = Json.array();
        from.forEach(each -> list.add(converter.apply(each)));
        return list;
    }

    private static JsonNode map(JsonNode from, UnaryOperator<JsonNode> converter) {
        if (!from.isObject()) {
            return NullNode.getInstance();
        }
        TreeMap<String, JsonNode> sorted = new TreeMap<>();
        from.properties().forEach(each -> sorted.put(each.getKey(), converter.apply(each.getValue())));
        ObjectNode map = Json.object();
        sorted.forEach(map::set);
        return map;
    }

    private static JsonNode text(JsonNode from, String field) {
        return StringNode.valueOf(from.path(field).asString(""));
    }

    private static JsonNode flag(JsonNode from, String field) {
        return BooleanNode.valueOf(from.path(field).asBoolean(false));
    }

    /** Returns a field's value with sorted keys; null if it is absent. */
    private static JsonNode sortedField(JsonNode from, String field) {
        return from.hasNonNull(field) ? Json.sorted(from.path(field)) : NullNode.getInstance();
    }
}

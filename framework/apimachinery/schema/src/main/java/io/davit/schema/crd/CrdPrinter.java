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

    static JsonNode convertSchema(@Nullable JsonNode from) {
        if (from == null || !from.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode to = Json.object();
        to.set("ID", stringField(from, "id"));
        to.set("Schema", stringField(from, "$schema"));
        to.set("Ref", sortedField(from, "$ref"));
        to.set("Description", stringField(from, "description"));
        to.set("Type", stringField(from, "type"));
        to.set("Nullable", booleanField(from, "nullable"));
        to.set("Format", stringField(from, "format"));
        to.set("Title", stringField(from, "title"));
        to.set("Default", sortedField(from, "default"));
        to.set("Maximum", sortedField(from, "maximum"));
        to.set("ExclusiveMaximum", booleanField(from, "exclusiveMaximum"));
        to.set("Minimum", sortedField(from, "minimum"));
        to.set("ExclusiveMinimum", booleanField(from, "exclusiveMinimum"));
        to.set("MaxLength", sortedField(from, "maxLength"));
        to.set("MinLength", sortedField(from, "minLength"));
        to.set("Pattern", stringField(from, "pattern"));
        to.set("MaxItems", sortedField(from, "maxItems"));
        to.set("MinItems", sortedField(from, "minItems"));
        to.set("UniqueItems", booleanField(from, "uniqueItems"));
        to.set("MultipleOf", sortedField(from, "multipleOf"));
        to.set("Enum", sortedField(from, "enum"));
        to.set("MaxProperties", sortedField(from, "maxProperties"));
        to.set("MinProperties", sortedField(from, "minProperties"));
        to.set("Required", sortedField(from, "required"));
        to.set("Items", convertItems(from.path("items")));
        to.set("AllOf", convertList(from.path("allOf"), CrdPrinter::convertSchema));
        to.set("OneOf", convertList(from.path("oneOf"), CrdPrinter::convertSchema));
        to.set("AnyOf", convertList(from.path("anyOf"), CrdPrinter::convertSchema));
        to.set("Not", convertSchema(from.path("not")));
        to.set("Properties", convertMap(from.path("properties"), CrdPrinter::convertSchema));
        to.set("AdditionalProperties", convertSchemaOrBoolean(from.path("additionalProperties")));
        to.set("PatternProperties", convertMap(from.path("patternProperties"), CrdPrinter::convertSchema));
        to.set("Dependencies", convertMap(from.path("dependencies"), CrdPrinter::convertDependency));
        to.set("AdditionalItems", convertSchemaOrBoolean(from.path("additionalItems")));
        to.set("Definitions", convertMap(from.path("definitions"), CrdPrinter::convertSchema));
        to.set("ExternalDocs", convertExternalDocs(from.path("externalDocs")));
        to.set("Example", sortedField(from, "example"));
        to.set("XPreserveUnknownFields", sortedField(from, EXTENSION_PREFIX + "preserve-unknown-fields"));
        to.set("XEmbeddedResource", booleanField(from, EXTENSION_PREFIX + "embedded-resource"));
        to.set("XIntOrString", booleanField(from, EXTENSION_PREFIX + "int-or-string"));
        to.set("XListMapKeys", sortedField(from, EXTENSION_PREFIX + "list-map-keys"));
        to.set("XListType", sortedField(from, EXTENSION_PREFIX + "list-type"));
        to.set("XMapType", sortedField(from, EXTENSION_PREFIX + "map-type"));
        to.set("XValidations", convertList(from.path(EXTENSION_PREFIX + "validations"), CrdPrinter::convertRule));
        return to;
    }

    /** Formats the value of a per-version field; null if it is absent. */
    static JsonNode convertVersionField(String field, @Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return NullNode.getInstance();
        }
        return switch (field) {
            case "schema" -> Json.object().set("OpenAPIV3Schema", convertSchema(value.path("openAPIV3Schema")));
            case "subresources" -> convertSubresources(value);
            case "additionalPrinterColumns" -> convertList(value, CrdPrinter::convertColumn);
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
        paths.set("LabelSelectorPath", sortedField(scale, "labelSelectorPath"));
        return all;
    }

    private static JsonNode convertColumn(JsonNode from) {
        ObjectNode column = Json.object();
        column.set("Name", stringField(from, "name"));
        column.set("Type", stringField(from, "type"));
        column.set("Format", stringField(from, "format"));
        column.set("Description", stringField(from, "description"));
        column.put("Priority", from.path("priority").asInt(0));
        column.set("JSONPath", stringField(from, "jsonPath"));
        return column;
    }

    private static JsonNode convertRule(JsonNode from) {
        ObjectNode rule = Json.object();
        rule.set("Rule", stringField(from, "rule"));
        rule.set("Message", stringField(from, "message"));
        rule.set("MessageExpression", stringField(from, "messageExpression"));
        rule.set("Reason", sortedField(from, "reason"));
        rule.set("FieldPath", stringField(from, "fieldPath"));
        rule.set("OptionalOldSelf", sortedField(from, "optionalOldSelf"));
        return rule;
    }

    private static JsonNode convertItems(JsonNode items) {
        if (!items.isContainer()) {
            return NullNode.getInstance();
        }
        ObjectNode union = Json.object();
        union.set("Schema", items.isObject() ? convertSchema(items) : NullNode.getInstance());
        union.set("JSONSchemas", convertList(items, CrdPrinter::convertSchema));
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

    private static JsonNode convertExternalDocs(JsonNode from) {
        if (!from.isObject()) {
            return NullNode.getInstance();
        }
        ObjectNode documents = Json.object();
        documents.set("Description", stringField(from, "description"));
        documents.set("URL", stringField(from, "url"));
        return documents;
    }

    private static JsonNode convertList(JsonNode from, UnaryOperator<JsonNode> converter) {
        if (!from.isArray()) {
            return NullNode.getInstance();
        }
        ArrayNode list = Json.array();
        from.forEach(each -> list.add(converter.apply(each)));
        return list;
    }

    private static JsonNode convertMap(JsonNode from, UnaryOperator<JsonNode> converter) {
        if (!from.isObject()) {
            return NullNode.getInstance();
        }
        TreeMap<String, JsonNode> sorted = new TreeMap<>();
        from.properties().forEach(each -> sorted.put(each.getKey(), converter.apply(each.getValue())));
        ObjectNode map = Json.object();
        sorted.forEach(map::set);
        return map;
    }

    private static JsonNode stringField(JsonNode from, String field) {
        return StringNode.valueOf(from.path(field).asString(""));
    }

    private static JsonNode booleanField(JsonNode from, String field) {
        return BooleanNode.valueOf(from.path(field).asBoolean(false));
    }

    /** Returns a field's value with sorted keys; null if it is absent. */
    private static JsonNode sortedField(JsonNode from, String field) {
        return from.hasNonNull(field) ? Json.sorted(from.path(field)) : NullNode.getInstance();
    }
}

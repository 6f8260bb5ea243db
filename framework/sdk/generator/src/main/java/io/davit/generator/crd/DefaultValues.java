package io.davit.generator.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses declared default values: strings literally, everything else as YAML. */
final class DefaultValues {

    private final Diagnostics diagnostics;
    private @Nullable KubernetesSerialization serialization;

    DefaultValues(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void setDefault(JSONSchemaProps schema, String declaredValue, SchemaPath schemaPath) {
        String type = Objects.requireNonNullElse(schema.getType(), "");
        JsonNode value = type.equals("string") ? TextNode.valueOf(declaredValue) : parse(declaredValue);
        if (!typePredicate(type).test(value)) {
            diagnostics.error("%s: the default '%s' is not of type %s", schemaPath, declaredValue, type);
        } else if (!schema.getEnum().isEmpty() && !schema.getEnum().contains(value)) {
            diagnostics.error(
                    "%s: the default '%s' is not one of %s", schemaPath, declaredValue, formatEnumValues(schema));
        }
        schema.setDefault(value);
    }

    private static String formatEnumValues(JSONSchemaProps schema) {
        return schema.getEnum().stream().map(JsonNode::asText).collect(Collectors.joining(", "));
    }

    /** Returns a missing node, which matches no type, if the value is not valid YAML. */
    private JsonNode parse(String declaredValue) {
        try {
            if (serialization == null) {
                serialization = new KubernetesSerialization(new ObjectMapper(), false);
            }
            // The document marker forces YAML parsing of input that looks like JSON.
            return serialization.unmarshal("---\n" + declaredValue, JsonNode.class);
        } catch (RuntimeException e) {
            return MissingNode.getInstance();
        }
    }

    private static Predicate<JsonNode> typePredicate(String type) {
        return switch (type) {
            case "integer" -> JsonNode::isIntegralNumber;
            case "number" -> JsonNode::isNumber;
            case "boolean" -> JsonNode::isBoolean;
            case "array" -> JsonNode::isArray;
            case "object" -> JsonNode::isObject;
            default -> value -> !value.isMissingNode();
        };
    }
}

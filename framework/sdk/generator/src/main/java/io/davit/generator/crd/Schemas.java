package io.davit.generator.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsOrArray;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsOrBool;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Factory methods for basic schemas. */
final class Schemas {

    private Schemas() {}

    static JSONSchemaProps ofType(String type) {
        JSONSchemaProps schema = new JSONSchemaProps();
        schema.setType(type);
        return schema;
    }

    /** Sets the description of a schema that has none. */
    static JSONSchemaProps withDefaultDescription(JSONSchemaProps schema, String description) {
        if (schema.getDescription() == null) {
            schema.setDescription(description);
        }
        return schema;
    }

    static JSONSchemaProps object() {
        return ofType("object");
    }

    static JSONSchemaProps string() {
        return ofType("string");
    }

    static JSONSchemaProps string(String format) {
        JSONSchemaProps schema = string();
        schema.setFormat(format);
        return schema;
    }

    static JSONSchemaProps integer(String format) {
        JSONSchemaProps schema = ofType("integer");
        schema.setFormat(format);
        return format.equals("int32") ? TypeLimits.withRangeOf(int.class, schema) : schema;
    }

    static JSONSchemaProps stringEnum(Collection<String> values) {
        JSONSchemaProps schema = string();
        List<JsonNode> nodes =
                values.stream().sorted().<JsonNode>map(TextNode::valueOf).toList();
        schema.setEnum(nodes);
        return schema;
    }

    static JSONSchemaProps array(JSONSchemaProps items) {
        JSONSchemaProps schema = ofType("array");
        schema.setItems(new JSONSchemaPropsOrArray(null, items));
        return schema;
    }

    static JSONSchemaProps map(JSONSchemaProps values) {
        JSONSchemaProps schema = object();
        schema.setAdditionalProperties(new JSONSchemaPropsOrBool(null, values));
        return schema;
    }

    /** Any JSON value, with unknown fields preserved. */
    static JSONSchemaProps any() {
        JSONSchemaProps schema = new JSONSchemaProps();
        schema.setXKubernetesPreserveUnknownFields(true);
        return schema;
    }

    /** An embedded Kubernetes object of any kind. */
    static JSONSchemaProps embeddedResource() {
        JSONSchemaProps schema = object();
        schema.setXKubernetesEmbeddedResource(true);
        schema.setXKubernetesPreserveUnknownFields(true);
        return schema;
    }

    /** An integer or a string. */
    static JSONSchemaProps intOrString() {
        JSONSchemaProps schema = new JSONSchemaProps();
        schema.setXKubernetesIntOrString(true);
        schema.setAnyOf(List.of(ofType("integer"), ofType("string")));
        return schema;
    }

    /** Makes a list of objects a map. The API server demands that each key be required or have a default. */
    static void setListKeys(JSONSchemaProps list, List<String> keys) {
        JSONSchemaProps items = list.getItems().getSchema();
        Set<String> required = new TreeSet<>(items.getRequired());
        items.getProperties().forEach((name, field) -> {
            if (keys.contains(name) && field.getDefault() == null) {
                required.add(name);
            }
        });
        items.setRequired(List.copyOf(required));
        list.setXKubernetesListType("map");
        list.setXKubernetesListMapKeys(keys);
    }
}

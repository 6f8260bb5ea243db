package io.davit.generator.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Adds the fields that every status has, whether or not its class declares them: {@code observedGeneration}, and {@code
 * conditions} with the schema of {@code metav1.Condition}.
 */
final class StatusSchema {

    private StatusSchema() {}

    static void complete(JSONSchemaProps resource) {
        JSONSchemaProps status = resource.getProperties().computeIfAbsent("status", name -> Schemas.object());
        Map<String, JSONSchemaProps> fields = new TreeMap<>(status.getProperties());
        fields.put(
                "observedGeneration",
                Schemas.described(Schemas.integer("int64"), "The metadata.generation that this status reflects."));
        fields.put("conditions", conditions(fields.get("conditions")));
        status.setProperties(fields);
        status.setType("object");
        Schemas.described(status, "The observed state, written by the operator.");
    }

    /** A custom condition type may have additional fields. */
    private static JSONSchemaProps conditions(@org.jspecify.annotations.Nullable JSONSchemaProps own) {
        JSONSchemaProps condition = condition();
        if (own != null && own.getItems() != null && own.getItems().getSchema() != null) {
            Map<String, JSONSchemaProps> fields =
                    new TreeMap<>(own.getItems().getSchema().getProperties());
            fields.putAll(condition.getProperties());
            condition.setProperties(fields);
        }
        JSONSchemaProps list = Schemas.array(condition);
        list.setXKubernetesListType("map");
        list.setXKubernetesListMapKeys(List.of("type"));
        return Schemas.described(list, "The latest observations of the resource's state, one for each type.");
    }

    private static JSONSchemaProps condition() {
        return new JSONSchemaPropsBuilder()
                .withType("object")
                .withRequired("lastTransitionTime", "message", "reason", "status", "type")
                .addToProperties(
                        "lastTransitionTime",
                        Schemas.described(
                                Schemas.string("date-time"),
                                "The time at which the status of the condition last changed."))
                .addToProperties(
                        "message",
                        text("A human-readable explanation.")
                                .withMaxLength(32768L)
                                .build())
                .addToProperties(
                        "observedGeneration",
                        new JSONSchemaPropsBuilder(Schemas.integer("int64"))
                                .withDescription("The metadata.generation that this condition reflects.")
                                .withMinimum(0.0)
                                .build())
                .addToProperties(
                        "reason",
                        text("The cause of the last transition, in CamelCase.")
                                .withMinLength(1L)
                                .withMaxLength(1024L)
                                .withPattern("^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$")
                                .build())
                .addToProperties(
                        "status",
                        text("Whether the condition holds.")
                                .withEnum(texts("True", "False", "Unknown"))
                                .build())
                .addToProperties(
                        "type",
                        text("The name of the condition, such as Ready.")
                                .withMaxLength(316L)
                                .withPattern(
                                        "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
                                .build())
                .build();
    }

    private static JSONSchemaPropsBuilder text(String description) {
        return new JSONSchemaPropsBuilder().withType("string").withDescription(description);
    }

    private static List<JsonNode> texts(String... values) {
        return Stream.of(values).<JsonNode>map(TextNode::valueOf).toList();
    }
}

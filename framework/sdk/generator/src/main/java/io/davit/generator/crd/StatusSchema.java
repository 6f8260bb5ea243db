package io.davit.generator.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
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

    static void addStandardFields(JSONSchemaProps resource) {
        JSONSchemaProps status = getOrCreateStatus(resource);
        Map<String, JSONSchemaProps> fields = new TreeMap<>(status.getProperties());
        fields.put(
                "observedGeneration",
                Schemas.withDefaultDescription(
                        Schemas.integer("int64"), "The metadata.generation that this status reflects."));
        fields.put("conditions", conditionsSchema(fields.get("conditions")));
        status.setProperties(fields);
        status.setType("object");
        Schemas.withDefaultDescription(status, "The observed state, written by the operator.");
    }

    /**
     * Leaves a status that its author owns as the classes describe it, and adds only what resources need that were
     * stored under {@link #addStandardFields}: no field of theirs is pruned, and none that they may lack is required.
     * Declared limits stay, because validation ratcheting exempts stored values from them.
     */
    static void keepStoredFields(JSONSchemaProps resource) {
        JSONSchemaProps standard = Schemas.object();
        addStandardFields(standard);
        JSONSchemaProps status = getOrCreateStatus(resource);
        JSONSchemaProps conditions = status.getProperties().get("conditions");
        if (conditions != null
                && conditions.getItems() != null
                && conditions.getItems().getSchema() != null) {
            JSONSchemaProps condition = conditions.getItems().getSchema();
            JSONSchemaProps standardCondition = conditionSchema();
            addMissingFields(condition, standardCondition);
            condition.setRequired(condition.getRequired().stream()
                    .filter(standardCondition.getRequired()::contains)
                    .toList());
        }
        addMissingFields(status, getOrCreateStatus(standard));
        Schemas.withDefaultDescription(status, getOrCreateStatus(standard).getDescription());
    }

    private static void addMissingFields(JSONSchemaProps declared, JSONSchemaProps standard) {
        if ("object".equals(declared.getType())
                && declared.getAdditionalProperties() == null
                && !Boolean.TRUE.equals(declared.getXKubernetesPreserveUnknownFields())) {
            Map<String, JSONSchemaProps> fields = new TreeMap<>(standard.getProperties());
            fields.putAll(declared.getProperties());
            declared.setProperties(fields);
        }
    }

    /**
     * Gives a new resource a status that is behind its generation. Helm and Flux consider one without a status ready.
     *
     * @see <a href="https://github.com/kubernetes-sigs/cli-utils/tree/master/pkg/kstatus">kstatus</a>
     */
    static void addDefaultObservedGeneration(CustomResourceDefinition crd) {
        List<JSONSchemaProps> versions = crd.getSpec().getVersions().stream()
                .map(version -> version.getSchema().getOpenAPIV3Schema())
                .toList();
        if (versions.stream().allMatch(StatusSchema::canDefaultStatus)) {
            versions.forEach(resource -> getOrCreateStatus(resource)
                    .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1)));
        }
    }

    /** Whether a status without the author's fields is certain to be valid, and to stay without them. */
    private static boolean canDefaultStatus(JSONSchemaProps resource) {
        JSONSchemaProps status = getOrCreateStatus(resource);
        JSONSchemaProps generation = status.getProperties().get("observedGeneration");
        return generation != null
                && "integer".equals(generation.getType())
                && (generation.getMinimum() == null || generation.getMinimum() < -1)
                && status.getDefault() == null
                && status.getRequired().isEmpty()
                && status.getXKubernetesValidations().isEmpty()
                && status.getProperties().values().stream().allMatch(field -> field.getDefault() == null)
                && resource.getXKubernetesValidations().stream()
                        .noneMatch(rule -> rule.getRule().contains("status"));
    }

    private static JSONSchemaProps getOrCreateStatus(JSONSchemaProps resource) {
        return resource.getProperties().computeIfAbsent("status", name -> Schemas.object());
    }

    /** A custom condition type may have additional fields. */
    private static JSONSchemaProps conditionsSchema(@org.jspecify.annotations.Nullable JSONSchemaProps declared) {
        JSONSchemaProps condition = conditionSchema();
        if (declared != null
                && declared.getItems() != null
                && declared.getItems().getSchema() != null) {
            Map<String, JSONSchemaProps> fields =
                    new TreeMap<>(declared.getItems().getSchema().getProperties());
            fields.putAll(condition.getProperties());
            condition.setProperties(fields);
        }
        JSONSchemaProps list = Schemas.array(condition);
        list.setXKubernetesListType("map");
        list.setXKubernetesListMapKeys(List.of("type"));
        return Schemas.withDefaultDescription(
                list, "The latest observations of the resource's state, one for each type.");
    }

    private static JSONSchemaProps conditionSchema() {
        return new JSONSchemaPropsBuilder()
                .withType("object")
                .withRequired("lastTransitionTime", "message", "reason", "status", "type")
                .addToProperties(
                        "lastTransitionTime",
                        Schemas.withDefaultDescription(
                                Schemas.string("date-time"),
                                "The time at which the status of the condition last changed."))
                .addToProperties(
                        "message",
                        stringSchema("A human-readable explanation.")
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
                        stringSchema("The cause of the last transition, in CamelCase.")
                                .withMinLength(1L)
                                .withMaxLength(1024L)
                                .withPattern("^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$")
                                .build())
                .addToProperties(
                        "status",
                        stringSchema("Whether the condition holds.")
                                .withEnum(textNodes("True", "False", "Unknown"))
                                .build())
                .addToProperties(
                        "type",
                        stringSchema("The name of the condition, such as Ready.")
                                .withMaxLength(316L)
                                .withPattern(
                                        "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
                                .build())
                .build();
    }

    private static JSONSchemaPropsBuilder stringSchema(String description) {
        return new JSONSchemaPropsBuilder().withType("string").withDescription(description);
    }

    private static List<JsonNode> textNodes(String... values) {
        return Stream.of(values).<JsonNode>map(TextNode::valueOf).toList();
    }
}

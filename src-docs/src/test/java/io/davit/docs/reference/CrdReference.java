package io.davit.docs.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the fields of the bundled CRDs. Fails for a field without a description. */
final class CrdReference {

    private static final String API_REFERENCE_URL = "https://kubernetes.io/docs/reference/kubernetes-api/";
    private static final String HPA_REFERENCE_URL =
            API_REFERENCE_URL + "workload-resources/horizontal-pod-autoscaler-v2/";

    /** Kubernetes' own types, recognized by their fields. The page links to their documentation. */
    private static final Map<Set<String>, String> TYPE_LINKS_BY_FIELD_NAMES = Map.ofEntries(
            Map.entry(
                    Set.of("name"),
                    "[LocalObjectReference](" + API_REFERENCE_URL + "common-definitions/local-object-reference/)"),
            Map.entry(
                    Set.of("matchExpressions", "matchLabels"),
                    "[LabelSelector](" + API_REFERENCE_URL + "common-definitions/label-selector/)"),
            Map.entry(
                    Set.of("name", "value", "valueFrom"),
                    "[EnvVar](" + API_REFERENCE_URL + "workload-resources/pod-v1/#environment-variables)"),
            Map.entry(
                    Set.of("effect", "key", "operator", "tolerationSeconds", "value"),
                    "[Toleration](" + API_REFERENCE_URL + "workload-resources/pod-v1/#scheduling)"),
            Map.entry(
                    Set.of("lastTransitionTime", "message", "observedGeneration", "reason", "status", "type"),
                    "[Condition](concepts.md)"),
            Map.entry(Set.of("name", "target"), "[ResourceMetricSource](" + HPA_REFERENCE_URL + ")"),
            Map.entry(
                    Set.of("container", "name", "target"),
                    "[ContainerResourceMetricSource](" + HPA_REFERENCE_URL + ")"),
            Map.entry(
                    Set.of("metric", "target"),
                    "[PodsMetricSource or ExternalMetricSource](" + HPA_REFERENCE_URL + ")"),
            Map.entry(Set.of("describedObject", "metric", "target"), "[ObjectMetricSource](" + HPA_REFERENCE_URL + ")"),
            Map.entry(Set.of("scaleDown", "scaleUp"), "[HorizontalPodAutoscalerBehavior](" + HPA_REFERENCE_URL + ")"),
            Map.entry(
                    Set.of("containerResource", "external", "object", "pods", "resource", "type"),
                    "[MetricStatus](" + HPA_REFERENCE_URL + ")"));

    private CrdReference() {}

    static String render(Path... directories) throws IOException {
        StringBuilder page = new StringBuilder("`kubectl explain` shows the same descriptions.\n\n");
        for (Path directory : directories) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.sorted().toList()) {
                    CustomResourceDefinition crd = new KubernetesSerialization()
                            .unmarshal(Files.readString(file), CustomResourceDefinition.class);
                    crd.getSpec().getVersions().forEach(version -> page.append(renderSection(crd, version)));
                }
            }
        }
        return page.toString();
    }

    private static String renderSection(CustomResourceDefinition crd, CustomResourceDefinitionVersion version) {
        String kind = crd.getSpec().getNames().getKind();
        JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
        assertThat(root.getDescription()).as("the description of %s", kind).isNotBlank();
        return "## %s\n\n%s\n\nAPI version `%s/%s`, resource `%s`, scope `%s`.\n\n%s"
                .formatted(
                        kind,
                        Markdown.escape(root.getDescription()),
                        crd.getSpec().getGroup(),
                        version.getName(),
                        crd.getSpec().getNames().getPlural(),
                        crd.getSpec().getScope(),
                        Markdown.table(List.of("Field", "Type", "Default", "Description"), fieldRows(kind, "", root)));
    }

    private static Stream<List<String>> fieldRows(String kind, String prefix, JSONSchemaProps schema) {
        if (schema.getItems() != null) {
            return fieldRows(kind, prefix + "[]", schema.getItems().getSchema());
        }
        if (schema.getAdditionalProperties() != null) {
            return fieldRows(
                    kind, prefix + ".*", schema.getAdditionalProperties().getSchema());
        }
        if (TYPE_LINKS_BY_FIELD_NAMES.containsKey(schema.getProperties().keySet())) {
            return Stream.empty();
        }
        return schema.getProperties().entrySet().stream().flatMap(entry -> {
            String path = prefix.isEmpty() ? entry.getKey() : prefix + "." + entry.getKey();
            JSONSchemaProps field = entry.getValue();
            assertThat(field.getDescription())
                    .as("the description of %s in %s", path, kind)
                    .isNotBlank();
            List<String> row = List.of(
                    Markdown.code(path),
                    typeName(field),
                    schema.getRequired().contains(entry.getKey()) ? "required" : formatDefault(field),
                    Markdown.escape(field.getDescription()));
            return Stream.concat(Stream.of(row), fieldRows(kind, path, field));
        });
    }

    private static String formatDefault(JSONSchemaProps field) {
        JsonNode value = field.getDefault();
        return value == null ? "" : Markdown.code(value.isTextual() ? value.asText() : value);
    }

    private static String typeName(JSONSchemaProps field) {
        if (field.getItems() != null) {
            return "list of " + typeName(field.getItems().getSchema());
        }
        if (field.getAdditionalProperties() != null) {
            return "map of " + typeName(field.getAdditionalProperties().getSchema());
        }
        if (!field.getEnum().isEmpty()) {
            return field.getEnum().stream()
                    .map(value -> Markdown.code(value.asText()))
                    .collect(Collectors.joining(" or "));
        }
        if (field.getType() == null) {
            return Boolean.TRUE.equals(field.getXKubernetesIntOrString()) ? "integer or string" : "any";
        }
        String type = "date-time".equals(field.getFormat()) ? "timestamp" : field.getType();
        return TYPE_LINKS_BY_FIELD_NAMES.getOrDefault(field.getProperties().keySet(), type);
    }
}

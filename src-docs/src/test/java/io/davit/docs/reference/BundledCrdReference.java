package io.davit.docs.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.reference.CrdReference;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the fields of the bundled CRDs. Fails for a field without a description. */
final class BundledCrdReference {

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

    private BundledCrdReference() {}

    static String render(Path... directories) throws IOException {
        List<CustomResourceDefinition> crds = new ArrayList<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.sorted().toList()) {
                    crds.add(new KubernetesSerialization()
                            .unmarshal(Files.readString(file), CustomResourceDefinition.class));
                }
            }
        }
        List<String> undocumented = new ArrayList<>();
        String page = new CrdReference(
                        (location, schema) -> Optional.ofNullable(TYPE_LINKS_BY_FIELD_NAMES.get(
                                schema.getProperties().keySet())),
                        undocumented::add)
                .render(crds);
        assertThat(undocumented).as("fields without a description").isEmpty();
        return page;
    }
}

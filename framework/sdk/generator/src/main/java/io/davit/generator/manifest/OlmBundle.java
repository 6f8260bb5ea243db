package io.davit.generator.manifest;

import static io.davit.generator.manifest.RenderedObjects.kind;
import static io.davit.generator.manifest.RenderedObjects.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.chart.StandaloneMode;
import io.davit.generator.template.ChartRenderer;
import io.davit.generator.yaml.Yaml;
import io.davit.generator.yaml.YamlDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * An operator's bundle for Operator Lifecycle Manager, in the {@code registry+v1} format.
 *
 * @see <a href="https://olm.operatorframework.io/docs/tasks/creating-operator-bundle/">Creating an operator bundle</a>
 */
public final class OlmBundle {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final String CSV_FILE = "clusterserviceversion.yaml";
    private static final String ANNOTATIONS_FILE = "metadata/annotations.yaml";
    private static final String ANNOTATION_PREFIX = "operators.operatorframework.io.bundle.";

    /** Stands for the target namespaces, so that the chart separates namespaced rules from cluster-wide ones. */
    private static final String TARGET_NAMESPACE_PLACEHOLDER = "olm-target-namespace";

    /** OpenShift assigns the UID. */
    private static final String DEFAULT_VALUES = "podSecurityContext: {runAsUser: null}";

    /** The kinds that OLM installs beside the ClusterServiceVersion. */
    private static final Set<String> SUPPORTED_KINDS = Set.of(
            RenderedObjects.CRD_KIND,
            "ClusterRole",
            "ClusterRoleBinding",
            "ConfigMap",
            "ConsoleCLIDownload",
            "ConsoleLink",
            "ConsolePlugin",
            "ConsoleQuickStart",
            "ConsoleYAMLSample",
            "NetworkPolicy",
            "PodDisruptionBudget",
            "PodMonitor",
            "PriorityClass",
            "PrometheusRule",
            "Role",
            "RoleBinding",
            "Secret",
            "Service",
            "ServiceAccount",
            "ServiceMonitor",
            "VerticalPodAutoscaler");

    private OlmBundle() {}

    /**
     * Returns the file contents by path within the bundle.
     *
     * @param values a YAML document of chart values
     * @param webhooks the admission webhooks, each with its {@code path}, whether it {@code mutates}, and the {@code webhook} entry
     * @param projectFiles the project's files: {@code clusterserviceversion.yaml} and {@code metadata/annotations.yaml} are JSON merge
     *     patches, {@code examples/} has example resources, and others are added
     * @param skipRange the releases that OLM may upgrade directly to this one
     * @throws IllegalArgumentException if OLM cannot install what the chart does
     */
    public static Map<String, String> generate(
            ChartRenderer chart,
            String values,
            List<?> webhooks,
            Map<String, String> projectFiles,
            Optional<String> skipRange) {
        String namespace = PlainManifests.defaultNamespace(chart);
        // OLM installs only operators of its own cluster.
        String mode = chart.fileContent("values.yaml").contains("\nstandalone:\n")
                        && !chart.fileContent(StandaloneMode.FILE).isEmpty()
                ? "standalone: {enabled: false}"
                : "";
        Map<String, List<ObjectNode>> templates = chart.render(
                namespace,
                List.of(DEFAULT_VALUES, values, mode, "watchNamespaces: [" + TARGET_NAMESPACE_PLACEHOLDER + "]"));
        // OLM creates the Service, the certificate and the webhook configurations.
        boolean servesWebhooks =
                !templates.getOrDefault("templates/webhooks.yaml", List.of()).isEmpty();
        templates.remove("templates/webhooks.yaml");
        List<ObjectNode> objects = new ArrayList<>(RenderedObjects.prepareForInstall(templates.values()));

        ClusterServiceVersion csv = new ClusterServiceVersion(chart, objects);
        skipRange.ifPresent(csv::allowUpgradesFrom);
        csv.addExamples(projectFiles);
        if (servesWebhooks) {
            List<Object> converted =
                    YamlDocuments.parse("converted.yaml", chart.fileContent("files/webhooks/converted.yaml"));
            csv.addWebhooks(
                    OBJECT_MAPPER.valueToTree(webhooks),
                    OBJECT_MAPPER.<JsonNode>valueToTree(converted).path(0));
        }
        Map<String, String> files = new TreeMap<>(projectFiles);
        files.remove(CSV_FILE);
        files.keySet().removeIf(BundleExamples::isExample);
        files.put(
                "manifests/" + chart.metadata("name") + "." + CSV_FILE,
                Yaml.serialize(applyProjectPatch(csv.tree(), CSV_FILE, projectFiles)));
        objects.stream()
                .filter(object -> !csv.contains(object))
                .forEach(
                        object -> files.put(manifestPath(object), Yaml.serialize(withoutNamespace(object, namespace))));
        JsonNode annotations = applyProjectPatch(bundleAnnotations(chart), ANNOTATIONS_FILE, projectFiles);
        files.put(ANNOTATIONS_FILE, Yaml.serialize(annotations));
        files.put("bundle.Dockerfile", renderDockerfile(annotations));
        return files;
    }

    private static String manifestPath(ObjectNode object) {
        return "manifests/%s.%s.yaml".formatted(name(object), kind(object).toLowerCase(Locale.ROOT));
    }

    /** Removes the namespace, which is chosen at installation. */
    private static ObjectNode withoutNamespace(ObjectNode object, String namespace) {
        if (!SUPPORTED_KINDS.contains(kind(object))) {
            throw new IllegalArgumentException("OLM cannot install %s %s".formatted(kind(object), name(object)));
        }
        JsonNode declaredNamespace = object.withObjectProperty("metadata").remove("namespace");
        if ((declaredNamespace != null && !declaredNamespace.asText().equals(namespace))
                || object.path("subjects").findValuesAsText("namespace").contains(namespace)) {
            throw new IllegalArgumentException("%s %s depends on a namespace, which OLM chooses at installation"
                    .formatted(kind(object), name(object)));
        }
        return object;
    }

    private static ObjectNode bundleAnnotations(ChartRenderer chart) {
        ObjectNode file = OBJECT_MAPPER.createObjectNode();
        file.putObject("annotations")
                .put(ANNOTATION_PREFIX + "mediatype.v1", "registry+v1")
                .put(ANNOTATION_PREFIX + "manifests.v1", "manifests/")
                .put(ANNOTATION_PREFIX + "metadata.v1", "metadata/")
                .put(ANNOTATION_PREFIX + "package.v1", chart.metadata("name"))
                .put(ANNOTATION_PREFIX + "channels.v1", "stable");
        return file;
    }

    private static String renderDockerfile(JsonNode annotations) {
        StringBuilder text = new StringBuilder("FROM scratch\n");
        annotations
                .path("annotations")
                .forEachEntry((name, value) -> text.append("LABEL %s=%s\n".formatted(name, value)));
        return text + "COPY manifests /manifests/\nCOPY metadata /metadata/\n";
    }

    private static ObjectNode applyProjectPatch(ObjectNode generated, String file, Map<String, String> projectFiles) {
        for (Object document : YamlDocuments.parse(file, projectFiles.getOrDefault(file, ""))) {
            if (!(OBJECT_MAPPER.valueToTree(document) instanceof ObjectNode patch)) {
                throw new IllegalArgumentException(file + " must be a YAML mapping");
            }
            merge(generated, patch);
        }
        return generated;
    }

    private static void merge(ObjectNode target, ObjectNode patch) {
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                target.remove(name);
            } else if (value instanceof ObjectNode nested && target.get(name) instanceof ObjectNode existing) {
                merge(existing, nested);
            } else {
                target.set(name, value);
            }
        });
    }
}

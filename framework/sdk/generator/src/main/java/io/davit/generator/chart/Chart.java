package io.davit.generator.chart;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionScope;
import io.davit.generator.yaml.Yaml;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the files of a Helm chart.
 *
 * <p>The templates are the same for every application. Application-specific content goes into values and into plain
 * files that the templates include, so nothing that an author writes is ever evaluated as a template.
 */
public final class Chart {

    private static final String SYNC_OPTIONS_ANNOTATION = "argocd.argoproj.io/sync-options";

    private static final List<String> COMMON_PATHS = List.of(
            "files/monitoring/alerts.yaml",
            "files/monitoring/dashboard.json",
            "files/monitoring/ignored-kinds.yaml",
            "templates/NOTES.txt",
            "templates/_helpers.tpl",
            "templates/_platform.tpl",
            "templates/_resources.tpl",
            "templates/_workload.tpl",
            "templates/aggregated-roles.yaml",
            "templates/alerts.yaml",
            "templates/crds.yaml",
            "templates/dashboards.yaml",
            "templates/deployment.yaml",
            "templates/extra-objects.yaml",
            "templates/networkpolicy.yaml",
            "templates/rbac.yaml",
            "templates/serviceaccount.yaml",
            "templates/servicemonitor.yaml",
            "values.schema.json");

    private Chart() {}

    /** Returns the file contents by path within the chart. */
    public static SortedMap<String, String> generate(
            Application application, Collection<CustomResourceDefinition> crds, Collection<Permission> permissions) {
        SortedMap<String, String> files = new TreeMap<>();
        COMMON_PATHS.forEach(path -> files.put(path, readResource(path)));
        files.put(
                "Chart.yaml",
                Yaml.serialize(createChartMetadata(application.withMinKubeVersion(KubeVersion.requiredBy(crds)))));
        files.put(
                "values.yaml",
                readResource("values.yaml")
                        .replace("${image}", Yaml.formatString(application.image()))
                        .replace("${guideUrl}", Yaml.formatString(guideUrl()))
                        .replace("${memoryRequest}", application.memory().request())
                        .replace("${memoryLimit}", application.memory().limit())
                        .replace("${probes}", String.valueOf(application.servesProbes()))
                        .replace("${metrics}", String.valueOf(application.servesMetrics())));
        files.put("files/rbac/aggregated.yaml", renderAggregatedRoles(crds));
        files.put("files/rbac/cluster.yaml", RbacRuleRenderer.render(permissions, PermissionScope.CLUSTER));
        files.put("files/rbac/watched.yaml", RbacRuleRenderer.render(permissions, PermissionScope.WATCHED));
        String ownNamespaceRules = RbacRuleRenderer.render(permissions, PermissionScope.OWN);
        if (!ownNamespaceRules.isEmpty()) {
            files.put("files/rbac/own.yaml", ownNamespaceRules);
            files.put("templates/rbac-own.yaml", readResource("templates/rbac-own.yaml"));
        }
        crds.forEach(crd ->
                files.put("files/crds/" + crd.getMetadata().getName() + ".yaml", Yaml.serialize(withKeepPolicy(crd))));
        return files;
    }

    /** Only a release build knows the URL of its sources. */
    private static String guideUrl() {
        String url = readResource("guide-url.txt").strip();
        return url.startsWith("https://") ? url : "";
    }

    private static Map<String, String> createChartMetadata(Application application) {
        Map<String, String> chart = new LinkedHashMap<>();
        chart.put("apiVersion", "v2");
        chart.put("name", ChartNames.toChartName(application.name()));
        chart.put("version", ChartNames.toSemanticVersion(application.version()));
        chart.put("appVersion", application.version());
        chart.put("kubeVersion", application.kubeVersion().toHelmConstraint());
        if (!application.description().isBlank()) {
            chart.put(
                    "description",
                    application.description().replaceAll("\\s+", " ").strip());
        }
        return chart;
    }

    /**
     * Aggregates read access only, because the classes do not show what a resource's author could make the operator do
     * with its permissions.
     */
    private static String renderAggregatedRoles(Collection<CustomResourceDefinition> crds) {
        List<String> namespaced = crds.stream()
                .filter(crd -> "Namespaced".equals(crd.getSpec().getScope()))
                .map(crd -> crd.getMetadata().getName())
                .sorted()
                .toList();
        return "# Which built-in roles get access to which CRDs.\nview: [%s]\nedit: []\nadmin: []\n"
                .formatted(String.join(", ", namespaced));
    }

    /**
     * Annotates the CRD so that Helm, Argo CD and Flux keep it on uninstall and when an upgrade drops it. Deleting a CRD
     * deletes its custom resources.
     */
    private static CustomResourceDefinition withKeepPolicy(CustomResourceDefinition crd) {
        return new CustomResourceDefinitionBuilder(crd)
                .editMetadata()
                .addToAnnotations("helm.sh/resource-policy", "keep")
                .addToAnnotations(SYNC_OPTIONS_ANNOTATION, mergeSyncOptions(crd))
                .addToAnnotations("kustomize.toolkit.fluxcd.io/prune", "disabled")
                .endMetadata()
                .build();
    }

    /** Adds the options that the author has not set. Client-side apply fails for a CRD of more than 256 KiB. */
    private static String mergeSyncOptions(CustomResourceDefinition crd) {
        String existingOptions = crd.getMetadata().getAnnotations().getOrDefault(SYNC_OPTIONS_ANNOTATION, "");
        Stream<String> added = Stream.of("Prune=false", "Delete=false", "ServerSideApply=true")
                .filter(option -> !existingOptions.contains(option.substring(0, option.indexOf('=') + 1)));
        return Stream.concat(Stream.of(existingOptions), added)
                .filter(option -> !option.isEmpty())
                .collect(Collectors.joining(","));
    }

    static String readResource(String path) {
        try (InputStream in = Chart.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(
                        "resource " + path + " not found in the package of " + Chart.class.getName());
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

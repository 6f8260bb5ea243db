package io.davit.generator.manifest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.template.ChartRenderer;
import io.davit.generator.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The manifests that install an operator with kubectl, and the kustomization that lists them. */
public final class PlainManifests {

    /** Deleting the Namespace would delete the keys that the operator has created in it, so GitOps tools must keep it. */
    private static final String NAMESPACE = """
            apiVersion: v1
            kind: Namespace
            metadata:
              name: %s
              annotations:
                argocd.argoproj.io/sync-options: Prune=false,Delete=false
                kustomize.toolkit.fluxcd.io/prune: disabled
            """;

    private PlainManifests() {}

    /**
     * Returns the file contents by name.
     *
     * @param namespace an existing namespace, or null for one that the manifests create
     * @param values a YAML document of chart values
     */
    public static Map<String, String> render(ChartRenderer chart, @Nullable String namespace, String values) {
        String target = namespace == null ? defaultNamespace(chart) : namespace;
        Map<String, String> files = new LinkedHashMap<>();
        if (namespace == null) {
            files.put("namespace.yaml", NAMESPACE.formatted(Yaml.formatString(target)));
        }
        for (ObjectNode object : RenderedObjects.prepareForInstall(
                chart.render(target, List.of(values)).values())) {
            files.merge(fileFor(object), Yaml.serialize(object), (before, next) -> before + "---\n" + next);
        }
        files.put(
                "kustomization.yaml",
                "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n"
                        + Yaml.serialize(files.keySet().stream().sorted().toList()));
        return files;
    }

    /** Deleting what is in {@code operator.yaml} must delete no data. */
    private static String fileFor(ObjectNode object) {
        return switch (RenderedObjects.kind(object)) {
            case RenderedObjects.CRD_KIND -> "crds.yaml";
            case "PersistentVolumeClaim" -> "volumes.yaml";
            default -> "operator.yaml";
        };
    }

    /** Follows Kubebuilder's convention. */
    static String defaultNamespace(ChartRenderer chart) {
        String name = chart.metadata("name");
        return name.substring(0, Math.min(name.length(), 56)) + "-system";
    }
}

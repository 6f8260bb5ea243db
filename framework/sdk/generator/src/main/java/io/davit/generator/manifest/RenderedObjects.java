package io.davit.generator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Prepares a chart's objects for installation without Helm. */
final class RenderedObjects {

    static final String CRD_KIND = "CustomResourceDefinition";

    /** What a pod needs comes before its workload, as with Helm. */
    private static final List<String> INSTALL_ORDER = List.of(
            "Namespace",
            "ServiceAccount",
            "Secret",
            "ConfigMap",
            "ClusterRole",
            "ClusterRoleBinding",
            "Role",
            "RoleBinding",
            "Service");

    private RenderedObjects() {}

    /** Returns the objects in installation order, without Helm's tests, labels and annotations. */
    static List<ObjectNode> prepareForInstall(Collection<List<ObjectNode>> templates) {
        List<ObjectNode> objects = templates.stream()
                .flatMap(List::stream)
                .filter(object -> !helmHook(object).startsWith("test"))
                .sorted(Comparator.comparing(object -> INSTALL_ORDER.contains(kind(object))
                        ? INSTALL_ORDER.indexOf(kind(object))
                        : INSTALL_ORDER.size()))
                .toList();
        for (ObjectNode object : objects) {
            if (!helmHook(object).isEmpty()) {
                throw new IllegalArgumentException("%s %s is a %s hook, which only Helm can run"
                        .formatted(kind(object), name(object), helmHook(object)));
            }
            removeHelmMetadata(object.path("metadata"));
            removeHelmMetadata(object.at("/spec/template/metadata"));
        }
        return objects;
    }

    private static void removeHelmMetadata(JsonNode metadata) {
        for (String field : List.of("labels", "annotations")) {
            if (metadata.get(field) instanceof ObjectNode entries) {
                entries.remove(List.of("helm.sh/chart", "helm.sh/resource-policy", "app.kubernetes.io/managed-by"));
                if (entries.isEmpty()) {
                    ((ObjectNode) metadata).remove(field);
                }
            }
        }
    }

    private static String helmHook(JsonNode object) {
        return object.at("/metadata/annotations").path("helm.sh/hook").asText();
    }

    static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}

package io.davit.registry.rbac.nodes;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An object that a pod or a volume references.
 *
 * @param resource its plural name
 */
record PodDependency(String resource, String namespace, String name) {

    static final String SECRETS_RESOURCE = "secrets";
    static final String CONFIG_MAPS_RESOURCE = "configmaps";
    static final String PVCS_RESOURCE = "persistentvolumeclaims";
    static final String SERVICE_ACCOUNTS_RESOURCE = "serviceaccounts";

    /** The fields that reference an object, at any depth of a spec. */
    private static final Map<String, String> RESOURCE_BY_REFERENCE_FIELD = Map.ofEntries(
            Map.entry("secret", SECRETS_RESOURCE),
            Map.entry("secretRef", SECRETS_RESOURCE),
            Map.entry("secretKeyRef", SECRETS_RESOURCE),
            Map.entry("imagePullSecrets", SECRETS_RESOURCE),
            Map.entry("azureFile", SECRETS_RESOURCE),
            Map.entry("nodePublishSecretRef", SECRETS_RESOURCE),
            Map.entry("nodeStageSecretRef", SECRETS_RESOURCE),
            Map.entry("nodeExpandSecretRef", SECRETS_RESOURCE),
            Map.entry("configMap", CONFIG_MAPS_RESOURCE),
            Map.entry("configMapRef", CONFIG_MAPS_RESOURCE),
            Map.entry("configMapKeyRef", CONFIG_MAPS_RESOURCE),
            Map.entry("persistentVolumeClaim", PVCS_RESOURCE));

    /** Returns all objects that a pod needs on its node. */
    static Set<PodDependency> collectFromPod(JsonNode pod) {
        String namespace = pod.path("metadata").path("namespace").asString("");
        JsonNode spec = pod.path("spec");
        Set<PodDependency> dependencies = collectFromSpec(spec, namespace);
        dependencies.add(new PodDependency(
                SERVICE_ACCOUNTS_RESOURCE,
                namespace,
                spec.path("serviceAccountName").asString("")));
        spec.path("volumes").forEach(volume -> {
            if (volume.has("ephemeral")) {
                String name = pod.path("metadata").path("name").asString("") + "-"
                        + volume.path("name").asString("");
                dependencies.add(new PodDependency(PVCS_RESOURCE, namespace, name));
            }
        });
        return dependencies;
    }

    /**
     * @param namespace the default for references without a namespace
     */
    static Set<PodDependency> collectFromSpec(JsonNode spec, String namespace) {
        Set<PodDependency> dependencies = new HashSet<>();
        collect(spec, namespace, dependencies);
        return dependencies;
    }

    private static void collect(JsonNode node, String namespace, Set<PodDependency> dependencies) {
        node.properties().forEach(field -> {
            String resource = RESOURCE_BY_REFERENCE_FIELD.get(field.getKey());
            if (resource != null) {
                (field.getValue().isArray() ? field.getValue().valueStream() : Stream.of(field.getValue()))
                        .forEach(each -> dependencies.add(new PodDependency(
                                resource, referencedNamespace(each, namespace), referencedName(each))));
            }
            collect(field.getValue(), namespace, dependencies);
        });
        if (node.isArray()) {
            node.forEach(each -> collect(each, namespace, dependencies));
        }
    }

    private static String referencedNamespace(JsonNode reference, String defaultNamespace) {
        String explicit = reference.path("namespace").asString("");
        return explicit.isEmpty() ? reference.path("secretNamespace").asString(defaultNamespace) : explicit;
    }

    private static String referencedName(JsonNode reference) {
        for (String field : new String[] {"name", "secretName", "claimName"}) {
            String name = reference.path(field).asString("");
            if (!name.isEmpty()) {
                return name;
            }
        }
        return "";
    }
}

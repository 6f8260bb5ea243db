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

    static final String SECRETS = "secrets";
    static final String CONFIG_MAPS = "configmaps";
    static final String PVCS = "persistentvolumeclaims";
    static final String SERVICE_ACCOUNTS = "serviceaccounts";

    /** The fields that reference an object, at any depth of a spec. */
    private static final Map<String, String> REFERENCE_FIELDS = Map.ofEntries(
            Map.entry("secret", SECRETS),
            Map.entry("secretRef", SECRETS),
            Map.entry("secretKeyRef", SECRETS),
            Map.entry("imagePullSecrets", SECRETS),
            Map.entry("azureFile", SECRETS),
            Map.entry("nodePublishSecretRef", SECRETS),
            Map.entry("nodeStageSecretRef", SECRETS),
            Map.entry("nodeExpandSecretRef", SECRETS),
            Map.entry("configMap", CONFIG_MAPS),
            Map.entry("configMapRef", CONFIG_MAPS),
            Map.entry("configMapKeyRef", CONFIG_MAPS),
            Map.entry("persistentVolumeClaim", PVCS));

    /** Returns all objects that a pod needs on its node. */
    static Set<PodDependency> ofPod(JsonNode pod) {
        String namespace = pod.path("metadata").path("namespace").asString("");
        JsonNode spec = pod.path("spec");
        Set<PodDependency> dependencies = ofSpec(spec, namespace);
        dependencies.add(new PodDependency(
                SERVICE_ACCOUNTS, namespace, spec.path("serviceAccountName").asString("")));
        spec.path("volumes").forEach(volume -> {
            if (volume.has("ephemeral")) {
                String name = pod.path("metadata").path("name").asString("") + "-"
                        + volume.path("name").asString("");
                dependencies.add(new PodDependency(PVCS, namespace, name));
            }
        });
        return dependencies;
    }

    /**
     * @param namespace the default for references without a namespace
     */
    static Set<PodDependency> ofSpec(JsonNode spec, String namespace) {
        Set<PodDependency> dependencies = new HashSet<>();
        collect(spec, namespace, dependencies);
        return dependencies;
    }

    private static void collect(JsonNode node, String namespace, Set<PodDependency> dependencies) {
        node.properties().forEach(field -> {
            String resource = REFERENCE_FIELDS.get(field.getKey());
            if (resource != null) {
                (field.getValue().isArray() ? field.getValue().valueStream() : Stream.of(field.getValue()))
                        .forEach(each ->
                                dependencies.add(new PodDependency(resource, namespace(each, namespace), name(each))));
            }
            collect(field.getValue(), namespace, dependencies);
        });
        if (node.isArray()) {
            node.forEach(each -> collect(each, namespace, dependencies));
        }
    }

    private static String namespace(JsonNode reference, String defaultNamespace) {
        String explicit = reference.path("namespace").asString("");
        return explicit.isEmpty() ? reference.path("secretNamespace").asString(defaultNamespace) : explicit;
    }

    private static String name(JsonNode reference) {
        for (String field : new String[] {"name", "secretName", "claimName"}) {
            String name = reference.path(field).asString("");
            if (!name.isEmpty()) {
                return name;
            }
        }
        return "";
    }
}

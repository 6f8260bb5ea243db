package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.model.meta.Meta;
import io.davit.registry.bootstrap.BootstrapObjects;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the objects that the API server creates itself, such as the default roles and namespaces. */
final class SystemObjects {

    static final String API_SERVER_USER = "system:apiserver";
    static final String NODES_GROUP = "system:nodes";

    private static final Set<String> SYSTEM_FIELD_MANAGERS =
            Set.of("kube-apiserver", "clusterrole-aggregation-controller");

    private SystemObjects() {}

    /**
     * Returns whether no one else has changed a stored object. Clients choose the name of their field manager, so this
     * must not decide an admission request.
     */
    static boolean isUnmodifiedByUsers(ObjectNode object) {
        Meta meta = Meta.of(object);
        if (!meta.namespace().isEmpty()
                && !meta.namespace().startsWith("kube-")
                && !(meta.namespace().equals("default") && meta.name().equals("kubernetes"))) {
            return false;
        }
        JsonNode entries = object.at("/metadata/managedFields");
        if (!entries.valueStream()
                .allMatch(each ->
                        SYSTEM_FIELD_MANAGERS.contains(each.path("manager").asString("")))) {
            return false;
        }
        // Davit's API server creates its objects without a field manager.
        return !entries.isEmpty()
                || Manifest.titleOf(object).equals("Namespace default")
                || (Meta.of(object).labels().containsKey("kubernetes.io/bootstrapping")
                        && BootstrapDefaults.contains(object));
    }

    /** Returns whether a pod stands for a static pod. A kubelet never runs a pod that claims this falsely. */
    static boolean isMirrorPod(ObjectNode object) {
        return object.at("/metadata/annotations").has("kubernetes.io/config.mirror")
                && Manifest.kindOf(object).equals(Workload.POD_VERSION.kind());
    }

    /** Loaded on first use. */
    private static final class BootstrapDefaults {

        private static final Map<String, ObjectNode> BY_TITLE =
                BootstrapObjects.load().stream().collect(Collectors.toMap(Manifest::titleOf, each -> each));

        static boolean contains(ObjectNode object) {
            ObjectNode original = BY_TITLE.get(Manifest.titleOf(object));
            return original != null
                    && Stream.of("rules", "subjects", "roleRef")
                            .allMatch(field -> object.path(field).equals(original.path(field)));
        }
    }
}

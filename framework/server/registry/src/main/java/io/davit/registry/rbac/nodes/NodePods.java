package io.davit.registry.rbac.nodes;

import io.davit.model.GroupVersionResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The pods that are bound to a node, and the objects that they reference. */
record NodePods(Catalog catalog, String nodeName) {

    private static final GroupVersionResource PODS_RESOURCE = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource PVCS_RESOURCE =
            new GroupVersionResource("", "v1", PodDependency.PVCS_RESOURCE);
    private static final GroupVersionResource PERSISTENT_VOLUMES_RESOURCE =
            new GroupVersionResource("", "v1", "persistentvolumes");

    /** Returns whether the pod is bound to the node. */
    boolean containsPod(String namespace, String name) {
        ServedVersion pods = catalog.find(PODS_RESOURCE);
        CachedObject pod = catalog.get(PODS_RESOURCE, namespace, name);
        return pods != null && pod != null && isOnNode(pods, pod);
    }

    /** Returns whether one of the pods references the object, directly or through a volume. */
    boolean references(PodDependency dependency) {
        if (listPods(dependency.namespace())
                .anyMatch(pod -> PodDependency.collectFromPod(pod).contains(dependency))) {
            return true;
        }
        return dependency.resource().equals(PodDependency.SECRETS_RESOURCE)
                && listPods("")
                        .flatMap(pod -> PodDependency.collectFromPod(pod).stream())
                        .filter(each -> each.resource().equals(PodDependency.PVCS_RESOURCE))
                        .distinct()
                        .map(this::boundVolumeSpec)
                        .anyMatch(volume -> PodDependency.collectFromSpec(volume, dependency.namespace())
                                .contains(dependency));
    }

    /** Returns whether a PVC of one of the pods is bound to the PersistentVolume. */
    boolean usesPersistentVolume(String name) {
        JsonNode claimRef = getOrMissingNode(PERSISTENT_VOLUMES_RESOURCE, "", name)
                .path("spec")
                .path("claimRef");
        String namespace = claimRef.path("namespace").asString("");
        return !namespace.isEmpty()
                && references(new PodDependency(
                        PodDependency.PVCS_RESOURCE,
                        namespace,
                        claimRef.path("name").asString("")));
    }

    private JsonNode boundVolumeSpec(PodDependency pvc) {
        String volume = getOrMissingNode(PVCS_RESOURCE, pvc.namespace(), pvc.name())
                .path("spec")
                .path("volumeName")
                .asString("");
        return volume.isEmpty()
                ? MissingNode.getInstance()
                : getOrMissingNode(PERSISTENT_VOLUMES_RESOURCE, "", volume).path("spec");
    }

    private JsonNode getOrMissingNode(GroupVersionResource resource, String namespace, String name) {
        CachedObject cached = catalog.get(resource, namespace, name);
        return cached == null ? MissingNode.getInstance() : cached.tree();
    }

    private Stream<JsonNode> listPods(String namespace) {
        ServedVersion pods = catalog.find(PODS_RESOURCE);
        return pods == null
                ? Stream.empty()
                : pods.storage().cache().list(pods.storage().keyPrefix(namespace)).objects().stream()
                        .filter(pod -> isOnNode(pods, pod))
                        .map(CachedObject::tree);
    }

    private boolean isOnNode(ServedVersion pods, CachedObject pod) {
        return nodeName.equals(pods.selectableFields(pod).get("spec.nodeName"));
    }
}

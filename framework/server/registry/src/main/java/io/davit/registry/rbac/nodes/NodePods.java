package io.davit.registry.rbac.nodes;

import io.davit.model.GroupVersionResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The pods that are bound to a node, and the objects that they reference. */
record NodePods(Catalog catalog, String node) {

    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource PVCS = new GroupVersionResource("", "v1", PodDependency.PVCS);
    private static final GroupVersionResource VOLUMES = new GroupVersionResource("", "v1", "persistentvolumes");

    /** Returns whether the pod is bound to the node. */
    boolean contains(String namespace, String name) {
        ServedVersion pods = catalog.find(PODS);
        CachedObject pod = catalog.get(PODS, namespace, name);
        return pods != null && pod != null && isOnNode(pods, pod);
    }

    /** Returns whether one of the pods references the object, directly or through a volume. */
    boolean references(PodDependency dependency) {
        if (listPods(dependency.namespace())
                .anyMatch(pod -> PodDependency.ofPod(pod).contains(dependency))) {
            return true;
        }
        return dependency.resource().equals(PodDependency.SECRETS)
                && listPods("")
                        .flatMap(pod -> PodDependency.ofPod(pod).stream())
                        .filter(each -> each.resource().equals(PodDependency.PVCS))
                        .distinct()
                        .map(this::volumeOf)
                        .anyMatch(volume -> PodDependency.ofSpec(volume, dependency.namespace())
                                .contains(dependency));
    }

    /** Returns whether a PVC of one of the pods is bound to the PersistentVolume. */
    boolean usesVolume(String name) {
        JsonNode claim = read(VOLUMES, "", name).path("spec").path("claimRef");
        String namespace = claim.path("namespace").asString("");
        return !namespace.isEmpty()
                && references(new PodDependency(
                        PodDependency.PVCS, namespace, claim.path("name").asString("")));
    }

    private JsonNode volumeOf(PodDependency claim) {
        String volume = read(PVCS, claim.namespace(), claim.name())
                .path("spec")
                .path("volumeName")
                .asString("");
        return volume.isEmpty()
                ? MissingNode.getInstance()
                : read(VOLUMES, "", volume).path("spec");
    }

    private JsonNode read(GroupVersionResource resource, String namespace, String name) {
        CachedObject cached = catalog.get(resource, namespace, name);
        return cached == null ? MissingNode.getInstance() : cached.tree();
    }

    private Stream<JsonNode> listPods(String namespace) {
        ServedVersion pods = catalog.find(PODS);
        return pods == null
                ? Stream.empty()
                : pods.stored().cache().list(pods.stored().keyPrefix(namespace)).objects().stream()
                        .filter(pod -> isOnNode(pods, pod))
                        .map(CachedObject::tree);
    }

    private boolean isOnNode(ServedVersion pods, CachedObject pod) {
        return node.equals(pods.selectableFields(pod).get("spec.nodeName"));
    }
}

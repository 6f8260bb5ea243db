package io.davit.controllers.namespaces;

import io.davit.controllers.resources.MetadataApi;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Deletes what is in a namespace: first the pods, and when none is left, everything else. */
final class Emptying {

    /** So many resources are read at the same time. They are emptied one by one, so that other clients don't notice. */
    private static final int READS = 4;

    private final MetadataApi metadata;
    private final String namespace;
    private final Map<String, String> failed = new ConcurrentSkipListMap<>();

    Emptying(MetadataApi metadata, String namespace) {
        this.metadata = metadata;
        this.namespace = namespace;
    }

    /** Resources whose objects could not be read or deleted, with the reason. */
    Map<String, String> failed() {
        return failed;
    }

    /** What the namespace contains, as the server says now. */
    Map<ServerResource, List<ObjectMeta>> read(Collection<ServerResource> resources) {
        return each(resources, READS, resource -> metadata.list(resource, namespace));
    }

    /**
     * Deletes what is not being deleted yet.
     *
     * @return what is left of the pods or, if there are none, of all
     */
    Map<ServerResource, List<ObjectMeta>> delete(Map<ServerResource, List<ObjectMeta>> content) {
        Map<ServerResource, List<ObjectMeta>> pods = delete(content, Emptying::arePods);
        return pods.isEmpty() && failed.isEmpty() ? delete(content, resource -> !arePods(resource)) : pods;
    }

    static boolean arePods(ServerResource resource) {
        return resource.groupResource().equals("pods.");
    }

    private Map<ServerResource, List<ObjectMeta>> delete(
            Map<ServerResource, List<ObjectMeta>> content, Predicate<ServerResource> which) {
        Set<ServerResource> resources = content.keySet();
        return each(resources.stream().filter(which).toList(), 1, resource -> {
            List<ObjectMeta> objects = content.getOrDefault(resource, List.of());
            if (objects.stream().allMatch(object -> object.getDeletionTimestamp() != null)) {
                return objects;
            }
            delete(resource, objects);
            return metadata.list(resource, namespace);
        });
    }

    private void delete(ServerResource resource, List<ObjectMeta> objects) {
        if (resource.can("deletecollection")) {
            metadata.deleteAll(resource, namespace);
        } else {
            DeleteOptions options = new DeleteOptions();
            options.setPropagationPolicy("Background");
            objects.forEach(object -> metadata.delete(resource, object, options));
        }
    }

    /** The objects that an action leaves of each resource; resources without any are left out. */
    private Map<ServerResource, List<ObjectMeta>> each(
            Collection<ServerResource> resources, int atOnce, Function<ServerResource, List<ObjectMeta>> action) {
        Map<ServerResource, List<ObjectMeta>> left = new HashMap<>();
        resources.stream()
                .gather(Gatherers.mapConcurrent(atOnce, resource -> Map.entry(resource, attempt(resource, action))))
                .filter(each -> !each.getValue().isEmpty())
                .forEach(each -> left.put(each.getKey(), each.getValue()));
        return left;
    }

    private List<ObjectMeta> attempt(ServerResource resource, Function<ServerResource, List<ObjectMeta>> action) {
        try {
            return action.apply(resource);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) { // the resource itself went meanwhile
                failed.put(resource.groupResource(), String.valueOf(e.getMessage()));
            }
            return List.of();
        }
    }
}

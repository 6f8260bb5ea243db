package io.davit.controllers.namespaces;

import io.davit.controllers.resources.MetadataClient;
import io.davit.model.concurrent.Concurrently;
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

/** Deletes the contents of a namespace: first the pods and, once none remain, everything else. */
final class NamespacedResourcesDeleter {

    /**
     * The number of resources that are listed concurrently. They are deleted one at a time, to limit the impact on
     * other clients.
     */
    private static final int LIST_CONCURRENCY = 4;

    private final MetadataClient metadataClient;
    private final String namespace;
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    NamespacedResourcesDeleter(MetadataClient metadataClient, String namespace) {
        this.metadataClient = metadataClient;
        this.namespace = namespace;
    }

    /** Returns the resources whose objects could not be listed or deleted, with the error. */
    Map<String, String> failures() {
        return failures;
    }

    /** Lists the namespace's current contents from the API server. */
    Map<ServerResource, List<ObjectMeta>> listContent(Collection<ServerResource> resources) {
        return forEachResource(resources, LIST_CONCURRENCY, resource -> metadataClient.list(resource, namespace));
    }

    /**
     * Deletes the objects that are not already terminating.
     *
     * @return the remaining pods or, if there are none, all remaining objects
     */
    Map<ServerResource, List<ObjectMeta>> delete(Map<ServerResource, List<ObjectMeta>> content) {
        Map<ServerResource, List<ObjectMeta>> pods = delete(content, NamespacedResourcesDeleter::isPodResource);
        return pods.isEmpty() && failures.isEmpty() ? delete(content, resource -> !isPodResource(resource)) : pods;
    }

    static boolean isPodResource(ServerResource resource) {
        return resource.groupResource().equals("pods.");
    }

    private Map<ServerResource, List<ObjectMeta>> delete(
            Map<ServerResource, List<ObjectMeta>> content, Predicate<ServerResource> filter) {
        Set<ServerResource> resources = content.keySet();
        return forEachResource(resources.stream().filter(filter).toList(), 1, resource -> {
            List<ObjectMeta> objects = content.getOrDefault(resource, List.of());
            if (objects.stream().allMatch(object -> object.getDeletionTimestamp() != null)) {
                return objects;
            }
            delete(resource, objects);
            return metadataClient.list(resource, namespace);
        });
    }

    private void delete(ServerResource resource, List<ObjectMeta> objects) {
        if (resource.supportsVerbs("deletecollection")) {
            metadataClient.deleteAll(resource, namespace);
        } else {
            DeleteOptions options = new DeleteOptions();
            options.setPropagationPolicy("Background");
            objects.forEach(object -> metadataClient.delete(resource, object, options));
        }
    }

    /** Applies an action to each resource and returns the remaining objects, omitting resources that have none. */
    private Map<ServerResource, List<ObjectMeta>> forEachResource(
            Collection<ServerResource> resources, int concurrency, Function<ServerResource, List<ObjectMeta>> action) {
        Map<ServerResource, List<ObjectMeta>> remaining = new HashMap<>();
        Concurrently.map(resources, concurrency, resource -> Map.entry(resource, runAndRecordFailure(resource, action)))
                .stream()
                .filter(each -> !each.getValue().isEmpty())
                .forEach(each -> remaining.put(each.getKey(), each.getValue()));
        return remaining;
    }

    private List<ObjectMeta> runAndRecordFailure(
            ServerResource resource, Function<ServerResource, List<ObjectMeta>> action) {
        try {
            return action.apply(resource);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) { // The resource itself was removed concurrently.
                failures.put(resource.groupResource(), String.valueOf(e.getMessage()));
            }
            return List.of();
        }
    }
}

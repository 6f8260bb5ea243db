package io.davit.controllers.namespaces;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Summarizes the remaining contents of a namespace: the number of objects per resource and per finalizer. */
final class RemainingContent {

    private final Map<String, Integer> objects = new TreeMap<>();
    private final Map<String, Integer> finalizers = new TreeMap<>();

    /** Ignores pods, because no other resource is deleted while pods remain. */
    RemainingContent(Map<ServerResource, List<ObjectMeta>> left) {
        left.forEach((resource, objects) -> {
            if (!NamespacedResourcesDeleter.arePods(resource)) {
                add(resource.groupResource(), objects);
            }
        });
    }

    private void add(String resource, List<ObjectMeta> left) {
        objects.put(resource, left.size());
        left.stream()
                .filter(object -> object.getFinalizers() != null)
                .flatMap(object -> object.getFinalizers().stream())
                .forEach(finalizer -> finalizers.merge(finalizer, 1, Integer::sum));
    }

    boolean isEmpty() {
        return objects.isEmpty();
    }

    boolean hasFinalizers() {
        return !finalizers.isEmpty();
    }

    String objects() {
        return "Some resources are remaining: "
                + objects.entrySet().stream()
                        .map(each -> each.getKey() + " has " + each.getValue() + " resource instances")
                        .collect(Collectors.joining(", "));
    }

    String finalizers() {
        return "Some content in the namespace has finalizers remaining: "
                + finalizers.entrySet().stream()
                        .map(each -> each.getKey() + " in " + each.getValue() + " resource instances")
                        .collect(Collectors.joining(", "));
    }
}

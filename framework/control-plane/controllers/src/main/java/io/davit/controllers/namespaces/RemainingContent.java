package io.davit.controllers.namespaces;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Summarizes the remaining contents of a namespace: the number of objects per resource and per finalizer. */
final class RemainingContent {

    private final Map<String, Integer> countByResource = new TreeMap<>();
    private final Map<String, Integer> countByFinalizer = new TreeMap<>();

    /** Ignores pods, because no other resource is deleted while pods remain. */
    RemainingContent(Map<ServerResource, List<ObjectMeta>> left) {
        left.forEach((resource, objects) -> {
            if (!NamespacedResourcesDeleter.isPodResource(resource)) {
                add(resource.groupResource(), objects);
            }
        });
    }

    private void add(String resource, List<ObjectMeta> left) {
        countByResource.put(resource, left.size());
        left.stream()
                .filter(object -> object.getFinalizers() != null)
                .flatMap(object -> object.getFinalizers().stream())
                .forEach(finalizer -> countByFinalizer.merge(finalizer, 1, Integer::sum));
    }

    boolean isEmpty() {
        return countByResource.isEmpty();
    }

    boolean hasFinalizers() {
        return !countByFinalizer.isEmpty();
    }

    String describeObjects() {
        return "Some resources are remaining: "
                + countByResource.entrySet().stream()
                        .map(each -> each.getKey() + " has " + each.getValue() + " resource instances")
                        .collect(Collectors.joining(", "));
    }

    String describeFinalizers() {
        return "Some content in the namespace has finalizers remaining: "
                + countByFinalizer.entrySet().stream()
                        .map(each -> each.getKey() + " in " + each.getValue() + " resource instances")
                        .collect(Collectors.joining(", "));
    }
}

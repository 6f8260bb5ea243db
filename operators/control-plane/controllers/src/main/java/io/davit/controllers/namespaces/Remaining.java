package io.davit.controllers.namespaces;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What is left in a namespace: how many objects of each resource, and which finalizers keep how many of them. */
final class Remaining {

    private final Map<String, Integer> objects = new TreeMap<>();
    private final Map<String, Integer> finalizers = new TreeMap<>();

    /** Pods do not count: as long as there are some, nothing else has had its turn. */
    Remaining(Map<ServerResource, List<ObjectMeta>> left) {
        left.forEach((resource, objects) -> {
            if (!Emptying.arePods(resource)) {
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

package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.model.quantity.Quantity;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the resource requests and limits of a pod's containers. */
final class PodResources {

    private PodResources() {}

    /**
     * Returns the effective requests: the greater of all containers plus sidecars, and any init container plus the
     * sidecars that start before it.
     */
    static Map<String, Quantity> aggregateRequests(Field spec) {
        return aggregate(spec, "requests");
    }

    /** Aggregates either {@code requests} or {@code limits}, like {@link #aggregateRequests}. */
    static Map<String, Quantity> aggregate(Field spec, String listField) {
        Map<String, Quantity> running = new TreeMap<>();
        spec.get("containers")
                .items()
                .forEach(container -> addResourceList(running, readQuantities(container, listField)));
        Map<String, Quantity> sidecars = new TreeMap<>();
        Map<String, Quantity> starting = new TreeMap<>();
        for (Field container : spec.get("initContainers").items()) {
            Map<String, Quantity> containerAmounts = readQuantities(container, listField);
            if (container.get("restartPolicy").textEquals("Always")) {
                addResourceList(running, containerAmounts);
                addResourceList(sidecars, containerAmounts);
                maxResourceList(starting, sidecars);
            } else {
                Map<String, Quantity> with = new TreeMap<>(containerAmounts);
                addResourceList(with, sidecars);
                maxResourceList(starting, with);
            }
        }
        maxResourceList(running, starting);
        return running;
    }

    private static Map<String, Quantity> readQuantities(Field container, String listField) {
        Map<String, Quantity> all = new TreeMap<>();
        container
                .get("resources")
                .get(listField)
                .entries()
                .forEach(entry -> all.put(entry.key(), entry.value().quantity()));
        return all;
    }

    private static void addResourceList(Map<String, Quantity> to, Map<String, Quantity> more) {
        more.forEach((name, quantity) -> to.merge(name, quantity, Quantity::plus));
    }

    private static void maxResourceList(Map<String, Quantity> to, Map<String, Quantity> other) {
        other.forEach((name, quantity) -> to.merge(name, quantity, Quantity::max));
    }
}

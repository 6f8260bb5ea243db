package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.model.quantity.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes a pod's QoS class.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/">Quality of Service classes</a>
 */
public final class QosClass {

    private static final Set<String> QOS_RESOURCES = Set.of("cpu", "memory");

    private QosClass() {}

    /**
     * Returns {@code BestEffort} if there are no requests or limits, {@code Guaranteed} if every container's limits
     * equal its requests, and {@code Burstable} otherwise.
     */
    public static String compute(Field spec) {
        Field podResources = spec.get("resources");
        boolean podLevel = podResources.isPresent();
        List<Field> containers = new ArrayList<>(spec.get("containers").items());
        containers.addAll(spec.get("initContainers").items());
        List<Field> all = podLevel
                ? List.of(podResources)
                : containers.stream()
                        .map(container -> container.get("resources"))
                        .toList();
        Map<String, Quantity> requests = new TreeMap<>();
        Map<String, Quantity> limits = new TreeMap<>();
        boolean guaranteed = true;
        for (Field resources : all) {
            addAndCountQosResources(requests, resources.get("requests"));
            guaranteed &= addAndCountQosResources(limits, resources.get("limits")) == QOS_RESOURCES.size();
        }
        if (requests.isEmpty() && limits.isEmpty()) {
            return "BestEffort";
        }
        return guaranteed && requests.equals(limits) ? "Guaranteed" : "Burstable";
    }

    /** Adds the QoS-relevant quantities to the sums, and returns how many of them are positive. */
    private static int addAndCountQosResources(Map<String, Quantity> sums, Field list) {
        int found = 0;
        for (Field.Entry entry : list.entries()) {
            Quantity quantity = entry.value().quantity();
            if (QOS_RESOURCES.contains(entry.key()) && quantity.signum() > 0) {
                sums.merge(entry.key(), quantity, Quantity::plus);
                found++;
            }
        }
        return found;
    }
}

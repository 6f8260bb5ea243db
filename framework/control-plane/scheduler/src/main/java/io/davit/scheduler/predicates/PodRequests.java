package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes a pod's effective resource requests: the greater of the sum of its containers and its largest init
 * container.
 *
 * <p>Amounts are integers: millicores for {@code cpu}, otherwise bytes or counts.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/pods/init-containers/#resource-sharing-within-containers">Resource
 *     sharing within containers</a>
 */
public final class PodRequests {

    public static final String CPU_RESOURCE = "cpu";
    public static final String MEMORY_RESOURCE = "memory";

    private static final BigDecimal MAX_AMOUNT = BigDecimal.valueOf(Long.MAX_VALUE);

    private PodRequests() {}

    /**
     * @param defaults the defaults for containers that do not request a resource
     */
    public static Map<String, Long> compute(PodSpec pod, Map<String, Long> defaults) {
        Map<String, Long> podLevel = toAmounts(pod.getResources());
        Map<String, Long> containerDefaults = new TreeMap<>(defaults);
        containerDefaults.keySet().removeAll(podLevel.keySet());
        Map<String, Long> running = new TreeMap<>();
        pod.getContainers().forEach(container -> addAmounts(running, compute(container, containerDefaults)));
        Map<String, Long> sidecars = new TreeMap<>();
        Map<String, Long> max = new TreeMap<>();
        for (Container container : pod.getInitContainers()) {
            Map<String, Long> containerRequests = compute(container, containerDefaults);
            if ("Always".equals(container.getRestartPolicy())) {
                addAmounts(sidecars, containerRequests);
            } else {
                addAmounts(containerRequests, sidecars);
                containerRequests.forEach((resource, amount) -> max.merge(resource, amount, Math::max));
            }
        }
        addAmounts(running, sidecars);
        running.forEach((resource, amount) -> max.merge(resource, amount, Math::max));
        max.putAll(podLevel);
        addAmounts(max, toAmounts(pod.getOverhead()));
        return max;
    }

    private static Map<String, Long> compute(Container container, Map<String, Long> defaults) {
        Map<String, Long> requests = toAmounts(container.getResources());
        defaults.forEach(requests::putIfAbsent);
        return requests;
    }

    private static Map<String, Long> toAmounts(@Nullable ResourceRequirements resources) {
        return toAmounts(resources == null ? null : resources.getRequests());
    }

    /** Converts quantities, such as a node's allocatable resources, to the same units. */
    public static Map<String, Long> toAmounts(@Nullable Map<String, Quantity> quantities) {
        Map<String, Long> amounts = new TreeMap<>();
        if (quantities != null) {
            quantities.forEach((resource, quantity) -> amounts.put(resource, toAmount(resource, quantity)));
        }
        return amounts;
    }

    private static long toAmount(String resource, Quantity quantity) {
        BigDecimal amount = quantity.getNumericalAmount();
        BigDecimal rounded =
                (resource.equals(CPU_RESOURCE) ? amount.movePointRight(3) : amount).setScale(0, RoundingMode.CEILING);
        return rounded.min(MAX_AMOUNT).longValue();
    }

    private static void addAmounts(Map<String, Long> total, Map<String, Long> amounts) {
        amounts.forEach((resource, amount) -> total.merge(resource, amount, Long::sum));
    }
}

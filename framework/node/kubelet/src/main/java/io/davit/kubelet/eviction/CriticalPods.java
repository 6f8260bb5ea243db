package io.davit.kubelet.eviction;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Objects;

/**
 * Identifies critical pods, which are never evicted under node pressure.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/administer-cluster/guaranteed-scheduling-critical-addon-pods/">Critical
 *     add-on pods</a>
 */
public final class CriticalPods {

    /** The priority of {@code system-cluster-critical}, the lowest that makes a pod critical. */
    private static final int MIN_CRITICAL_PRIORITY = 2_000_000_000;

    private CriticalPods() {}

    public static boolean isCritical(Pod pod) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        return annotations.containsKey("kubernetes.io/config.mirror")
                || !annotations
                        .getOrDefault("kubernetes.io/config.source", "api")
                        .equals("api")
                || priority(pod) >= MIN_CRITICAL_PRIORITY;
    }

    static int priority(Pod pod) {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0);
    }
}

package io.davit.scheduler.autoscaler;

import io.davit.scheduler.cluster.SchedulerCache;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides which pods may be evicted during a scale-down.
 *
 * @see <a
 *     href="https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#what-types-of-pods-can-prevent-ca-from-removing-a-node">What
 *     types of pods can prevent CA from removing a node?</a>
 */
final class EvictionRules {

    private static final String ANNOTATION_PREFIX = "cluster-autoscaler.kubernetes.io/";
    private static final String SAFE_TO_EVICT_ANNOTATION = ANNOTATION_PREFIX + "safe-to-evict";
    private static final String SAFE_LOCAL_VOLUMES_ANNOTATION = ANNOTATION_PREFIX + "safe-to-evict-local-volumes";
    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";

    /** Pods below this priority neither block a scale-down nor trigger a scale-up. */
    private static final int EXPENDABLE_PRIORITY_CUTOFF = -10;

    private EvictionRules() {}

    static boolean isExpendable(Pod pod) {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0) < EXPENDABLE_PRIORITY_CUTOFF;
    }

    /**
     * Returns whether the pod must be rescheduled when its node is removed. Per-node and terminated pods need not be.
     */
    static boolean needsRescheduling(Pod pod) {
        return SchedulerCache.consumesResources(pod)
                && !isDaemonSetOrMirrorPod(pod)
                && !isExpendable(pod)
                && pod.getMetadata().getDeletionTimestamp() == null;
    }

    static boolean isDaemonSetOrMirrorPod(Pod pod) {
        return annotations(pod).containsKey(MIRROR_ANNOTATION)
                || controllerKind(pod).filter("DaemonSet"::equals).isPresent();
    }

    /**
     * Returns why the pod blocks a scale-down, or empty if it may be evicted.
     *
     * @param hasPdb whether a PodDisruptionBudget selects it
     */
    static Optional<String> findBlockingReason(Pod pod, boolean hasPdb) {
        String safe = annotations(pod).getOrDefault(SAFE_TO_EVICT_ANNOTATION, "");
        if (safe.equals("true")) {
            return Optional.empty();
        }
        if (safe.equals("false")) {
            return Optional.of("has the annotation " + SAFE_TO_EVICT_ANNOTATION + "=false");
        }
        if (controllerKind(pod).isEmpty()) {
            return Optional.of("is not replicated");
        }
        if ("kube-system".equals(pod.getMetadata().getNamespace()) && !hasPdb) {
            return Optional.of("is in kube-system and has no disruption budget");
        }
        List<String> allowed = List.of(annotations(pod)
                .getOrDefault(SAFE_LOCAL_VOLUMES_ANNOTATION, "")
                .strip()
                .split("\\s*,\\s*"));
        return Objects.requireNonNullElse(pod.getSpec().getVolumes(), List.<Volume>of()).stream()
                .filter(volume -> isLocalStorage(volume) && !allowed.contains(volume.getName()))
                .findFirst()
                .map(volume -> "has local storage: " + volume.getName());
    }

    private static boolean isLocalStorage(Volume volume) {
        return volume.getHostPath() != null
                || volume.getEmptyDir() != null
                        && !"Memory".equals(volume.getEmptyDir().getMedium());
    }

    private static Map<String, String> annotations(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
    }

    private static Optional<String> controllerKind(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getKind)
                .findFirst();
    }
}

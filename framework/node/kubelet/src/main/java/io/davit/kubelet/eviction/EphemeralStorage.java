package io.davit.kubelet.eviction;

import io.davit.kubelet.access.PodContainers;
import io.davit.model.quantity.Quantity;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The local ephemeral storage that a pod uses, in bytes.
 *
 * @param bytesByContainer the writable layer and the logs of each container, by name
 * @param bytesByVolume the size of each {@code emptyDir} volume on disk, by name
 * @see <a href="https://kubernetes.io/docs/concepts/storage/ephemeral-storage/">Local ephemeral storage</a>
 */
public record EphemeralStorage(Map<String, Long> bytesByContainer, Map<String, Long> bytesByVolume) {

    public static final String RESOURCE_NAME = "ephemeral-storage";

    /** Returns whether the pod has a limit to enforce. */
    public static boolean hasLimit(Pod pod) {
        return !CriticalPods.isCritical(pod)
                && (PodContainers.initAndAppContainers(pod).anyMatch(container -> limitBytes(container) > 0)
                        || pod.getSpec().getVolumes().stream().anyMatch(volume -> limitBytes(volume) > 0));
    }

    public long totalBytes() {
        return Stream.concat(bytesByContainer.values().stream(), bytesByVolume.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * Returns the reason to evict the pod, if it exceeds the limit of a volume, of all containers together, or of one.
     */
    public Optional<TerminationReason> findExceededLimit(Pod pod) {
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (exceedsLimit(bytesByVolume.getOrDefault(volume.getName(), 0L), limitBytes(volume))) {
                return evictionReason("Usage of EmptyDir volume \"%s\" exceeds the limit \"%s\". "
                        .formatted(volume.getName(), volume.getEmptyDir().getSizeLimit()));
            }
        }
        if (exceedsLimit(totalBytes(), limitBytes(pod))) {
            return evictionReason("Pod ephemeral local storage usage exceeds the total limit of containers %s. "
                    .formatted(Quantity.ofBytes(limitBytes(pod))));
        }
        return PodContainers.initAndAppContainers(pod)
                .filter(container ->
                        exceedsLimit(bytesByContainer.getOrDefault(container.getName(), 0L), limitBytes(container)))
                .findFirst()
                .flatMap(container -> evictionReason("Container %s exceeded its local ephemeral storage limit \"%s\". "
                        .formatted(
                                container.getName(),
                                container.getResources().getLimits().get(RESOURCE_NAME))));
    }

    private static Optional<TerminationReason> evictionReason(String message) {
        return Optional.of(TerminationReason.limitExceeded(message));
    }

    private static boolean exceedsLimit(long used, long limit) {
        return limit > 0 && used > limit;
    }

    /** Limits add up in the same way as requests. */
    private static long limitBytes(Pod pod) {
        Pod copy = new PodBuilder(pod).build();
        PodContainers.initAndAppContainers(copy)
                .map(Container::getResources)
                .filter(Objects::nonNull)
                .forEach(resources -> resources.setRequests(resources.getLimits()));
        return PodRequests.compute(copy.getSpec(), Map.of()).getOrDefault(RESOURCE_NAME, 0L);
    }

    private static long limitBytes(Container container) {
        return container.getResources() == null
                ? 0
                : PodRequests.toAmounts(container.getResources().getLimits()).getOrDefault(RESOURCE_NAME, 0L);
    }

    private static long limitBytes(Volume volume) {
        return volume.getEmptyDir() == null || volume.getEmptyDir().getSizeLimit() == null
                ? 0
                : volume.getEmptyDir().getSizeLimit().getNumericalAmount().longValue();
    }
}

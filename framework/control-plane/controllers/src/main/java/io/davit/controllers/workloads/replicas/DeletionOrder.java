package io.davit.controllers.workloads.replicas;

import io.davit.controllers.workloads.PodStates;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Ranks pods for deletion on scale-down, least valuable first.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#scaling-a-replicaset">Scaling a
 *     ReplicaSet</a>
 */
final class DeletionOrder {

    private static final String DELETION_COST_ANNOTATION = "controller.kubernetes.io/pod-deletion-cost";
    private static final List<String> PHASES_IN_DELETION_ORDER = List.of("Pending", "Unknown", "Running");

    private DeletionOrder() {}

    /**
     * @param relatedPods the pods of the same application, including these
     */
    static List<Pod> podsToDelete(List<Pod> pods, int count, List<Pod> relatedPods, Instant now) {
        Map<String, Long> podsPerNode = relatedPods.stream()
                .map(DeletionOrder::nodeName)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return pods.stream().sorted(comparator(podsPerNode, now)).limit(count).toList();
    }

    private static Comparator<Pod> comparator(Map<String, Long> podsPerNode, Instant now) {
        return Comparator.comparing((Pod pod) -> !nodeName(pod).isEmpty())
                .thenComparingInt(pod -> PHASES_IN_DELETION_ORDER.indexOf(PodStates.phase(pod)))
                .thenComparing(PodStates::isReady)
                .thenComparingLong(DeletionOrder::deletionCost)
                .thenComparing(Comparator.comparingLong((Pod pod) -> podsPerNode.getOrDefault(nodeName(pod), 0L))
                        .reversed())
                .thenComparingInt(
                        pod -> logarithmicAge(PodStates.readySince(pod).orElse(Instant.EPOCH), now))
                .thenComparing(
                        Comparator.comparingInt(DeletionOrder::restartCount).reversed())
                .thenComparingInt(
                        pod -> logarithmicAge(Instant.parse(pod.getMetadata().getCreationTimestamp()), now))
                .thenComparing(pod -> pod.getMetadata().getUid());
    }

    /**
     * Returns a pod's age on a logarithmic scale. Ties are broken by UID, so that deletions are not concentrated in one
     * failure domain.
     */
    private static int logarithmicAge(Instant since, Instant now) {
        long age = Duration.between(since, now).toSeconds();
        return age <= 0 ? -1 : 63 - Long.numberOfLeadingZeros(age);
    }

    private static String nodeName(Pod pod) {
        return Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
    }

    private static long deletionCost(Pod pod) {
        String cost = pod.getMetadata().getAnnotations() == null
                ? null
                : pod.getMetadata().getAnnotations().get(DELETION_COST_ANNOTATION);
        try {
            return cost == null ? 0 : Integer.parseInt(cost);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static int restartCount(Pod pod) {
        return pod.getStatus() == null
                ? 0
                : pod.getStatus().getContainerStatuses().stream()
                        .mapToInt(ContainerStatus::getRestartCount)
                        .max()
                        .orElse(0);
    }
}

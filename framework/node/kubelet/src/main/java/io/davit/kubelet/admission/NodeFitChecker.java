package io.davit.kubelet.admission;

import static io.davit.scheduler.predicates.PodRequests.CPU_RESOURCE;
import static io.davit.scheduler.predicates.PodRequests.MEMORY_RESOURCE;

import io.davit.scheduler.predicates.NodeMatcher;
import io.davit.scheduler.predicates.PodRequests;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks whether another pod fits a node with its admitted pods, as kubelet does. Only the first reason is reported.
 */
record NodeFitChecker(Node node, Collection<PodResourceInfo> admittedPods) {

    private static final String PODS_RESOURCE = "pods";
    private static final List<String> CORE_RESOURCES = List.of(CPU_RESOURCE, MEMORY_RESOURCE, "ephemeral-storage");
    private static final String OS_LABEL = "kubernetes.io/os";

    Optional<Rejection> findRejection(PodSpec pod, PodResourceInfo footprint) {
        return checkOs(pod).or(() -> checkResources(footprint)).or(() -> checkPlacement(pod, footprint));
    }

    /** Returns the shortfall by resource, or an empty map if the pod is also rejected for another reason. */
    Map<String, Long> computeShortfall(PodSpec pod, PodResourceInfo footprint) {
        Map<String, Long> missing = new TreeMap<>();
        if (checkOs(pod).or(() -> checkPlacement(pod, footprint)).isEmpty()) {
            Map<String, Long> capacity = PodRequests.toAmounts(node.getStatus().getAllocatable());
            missing.put(PODS_RESOURCE, admittedPods.size() + 1 - capacity.getOrDefault(PODS_RESOURCE, 0L));
            footprint.requests().forEach((resource, amount) -> {
                if (isNodeLevelResource(resource, capacity)) {
                    missing.put(resource, amount + requestedAmount(resource) - capacity.getOrDefault(resource, 0L));
                }
            });
            missing.values().removeIf(amount -> amount <= 0);
        }
        return missing;
    }

    /**
     * Returns why a pod cannot be resized: {@code Infeasible} if it exceeds the node, {@code Deferred} if other pods
     * are in the way.
     */
    Optional<Rejection> checkResize(PodResourceInfo footprint) {
        Map<String, Long> capacity = PodRequests.toAmounts(node.getStatus().getAllocatable());
        return Stream.of(MEMORY_RESOURCE, CPU_RESOURCE)
                .filter(resource -> footprint.requestFor(resource) > capacity.getOrDefault(resource, 0L))
                .findFirst()
                .map(resource -> new Rejection(
                        "Infeasible",
                        "Node didn't have enough capacity: %s, requested: %d, capacity: %d"
                                .formatted(
                                        resource, footprint.requestFor(resource), capacity.getOrDefault(resource, 0L))))
                .or(() -> checkResources(footprint).map(rejection -> new Rejection("Deferred", rejection.message())));
    }

    private long requestedAmount(String resource) {
        return admittedPods.stream()
                .mapToLong(each -> each.requestFor(resource))
                .sum();
    }

    private Optional<Rejection> checkPlacement(PodSpec pod, PodResourceInfo footprint) {
        return (NodeMatcher.matchesSelectorAndAffinity(pod, node)
                        ? Optional.<Rejection>empty()
                        : predicateFailed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector"))
                .or(() -> checkHostPorts(footprint))
                .or(() -> Taints.findUntolerated(
                                node.getSpec().getTaints(), pod.getTolerations(), List.of(Taints.NO_EXECUTE))
                        .flatMap(taint ->
                                predicateFailed("TaintToleration", "node(s) had taints that the pod didn't tolerate")));
    }

    private Optional<Rejection> checkOs(PodSpec pod) {
        String existing = Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.<String, String>of())
                .getOrDefault(OS_LABEL, "linux");
        return pod.getOs() == null || existing.equals(pod.getOs().getName())
                ? Optional.empty()
                : Optional.of(new Rejection(
                        "PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS"));
    }

    private Optional<Rejection> checkResources(PodResourceInfo footprint) {
        Map<String, Long> capacity = PodRequests.toAmounts(node.getStatus().getAllocatable());
        long maxPods = capacity.getOrDefault(PODS_RESOURCE, 0L);
        if (admittedPods.size() + 1 > maxPods) {
            return insufficientResource(PODS_RESOURCE, 1, admittedPods.size(), maxPods);
        }
        return Stream.concat(
                        CORE_RESOURCES.stream(),
                        footprint.requests().keySet().stream()
                                .filter(resource -> !CORE_RESOURCES.contains(resource))
                                .sorted())
                .filter(resource -> footprint.requestFor(resource) > 0 && isNodeLevelResource(resource, capacity))
                .flatMap(resource -> {
                    long used = requestedAmount(resource);
                    long all = capacity.getOrDefault(resource, 0L);
                    return footprint.requestFor(resource) > all - used
                            ? insufficientResource(resource, footprint.requestFor(resource), used, all).stream()
                            : Stream.empty();
                })
                .findFirst();
    }

    /**
     * Returns whether the resource is node-level. An extended resource that the node does not list may be
     * cluster-level.
     */
    private static boolean isNodeLevelResource(String resource, Map<String, Long> capacity) {
        return capacity.containsKey(resource) || !resource.contains("/");
    }

    private static Optional<Rejection> insufficientResource(String resource, long requested, long used, long capacity) {
        return Optional.of(new Rejection(
                "OutOf" + resource,
                "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                        .formatted(resource, requested, used, capacity)));
    }

    private Optional<Rejection> checkHostPorts(PodResourceInfo footprint) {
        boolean portInUse = footprint.hostPorts().stream()
                .anyMatch(port -> admittedPods.stream()
                        .flatMap(each -> each.hostPorts().stream())
                        .anyMatch(port::conflictsWith));
        return portInUse
                ? predicateFailed("NodePorts", "node(s) didn't have free ports for the requested pod ports")
                : Optional.empty();
    }

    private static Optional<Rejection> predicateFailed(String check, String reason) {
        return Optional.of(new Rejection(check, "Predicate %s failed: %s".formatted(check, reason)));
    }
}

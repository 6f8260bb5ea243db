package io.davit.kubelet.eviction;

import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Selects as few pods as possible to preempt for a critical pod: BestEffort pods first, Guaranteed pods last. */
public final class CriticalPodPreemption {

    private static final String PODS_RESOURCE = "pods";
    private static final List<String> QOS_CLASSES = List.of("Guaranteed", "Burstable", "BestEffort");

    private final Map<String, Long> shortfall;

    private CriticalPodPreemption(Map<String, Long> shortfall) {
        this.shortfall = shortfall;
    }

    public static TerminationReason terminationReason() {
        return TerminationReason.PREEMPTED;
    }

    /**
     * Returns the pods to preempt.
     *
     * @param missing the node's shortfall for the critical pod, by resource
     * @param running the node's pods
     * @return an empty list if preemption would not help
     */
    public static List<Pod> selectVictims(Pod critical, Map<String, Long> missing, Collection<Pod> running) {
        List<Pod> candidatePods = running.stream()
                .filter(pod ->
                        !CriticalPods.isCritical(pod) || CriticalPods.priority(pod) < CriticalPods.priority(critical))
                .toList();
        CriticalPodPreemption preemption = new CriticalPodPreemption(missing);
        return preemption.remainingShortfall(candidatePods).isEmpty()
                ? preemption.selectMinimalVictims(candidatePods)
                : List.of();
    }

    /** Returns the remaining shortfall after these pods are removed. */
    private Map<String, Long> remainingShortfall(Collection<Pod> evicted) {
        Map<String, Long> left = new TreeMap<>(shortfall);
        evicted.forEach(pod -> left.replaceAll((resource, amount) -> amount - requestedAmount(pod, resource)));
        left.values().removeIf(amount -> amount <= 0);
        return left;
    }

    private static long requestedAmount(Pod pod, String resource) {
        return resource.equals(PODS_RESOURCE)
                ? 1
                : PodRequests.compute(pod.getSpec(), Map.of()).getOrDefault(resource, 0L);
    }

    /** Selects from each QoS class only what the lower classes together cannot free. */
    private List<Pod> selectMinimalVictims(List<Pod> candidatePods) {
        List<Pod> victims = new ArrayList<>();
        for (String qos : QOS_CLASSES) {
            List<Pod> others = new ArrayList<>(victims);
            candidatePods.stream()
                    .filter(pod -> QOS_CLASSES.indexOf(qosClass(pod)) > QOS_CLASSES.indexOf(qos))
                    .forEach(others::add);
            List<Pod> candidates = new ArrayList<>(candidatePods.stream()
                    .filter(pod -> qosClass(pod).equals(qos))
                    .toList());
            for (Map<String, Long> left = remainingShortfall(others);
                    !left.isEmpty();
                    left = remainingShortfall(others)) {
                Pod nearest = selectBestFitVictim(candidates, left);
                candidates.remove(nearest);
                others.add(nearest);
                victims.add(nearest);
            }
        }
        return victims;
    }

    private static String qosClass(Pod pod) {
        String qos = pod.getStatus() == null ? null : pod.getStatus().getQosClass();
        return Objects.requireNonNullElse(qos, "BestEffort");
    }

    /** Returns the pod that leaves the smallest shortfall, preferring smaller requests on a tie. */
    private static Pod selectBestFitVictim(List<Pod> candidates, Map<String, Long> left) {
        return candidates.stream()
                .min(Comparator.comparingDouble((Pod pod) -> shortfallDistance(pod, left))
                        .thenComparing(pod -> requestedAmount(pod, PodRequests.MEMORY_RESOURCE))
                        .thenComparing(pod -> requestedAmount(pod, PodRequests.CPU_RESOURCE)))
                .orElseThrow();
    }

    private static double shortfallDistance(Pod pod, Map<String, Long> left) {
        return left.entrySet().stream()
                .mapToDouble(each -> Math.max(0, 1 - (double) requestedAmount(pod, each.getKey()) / each.getValue()))
                .map(part -> part * part)
                .sum();
    }
}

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

    private static final String PODS = "pods";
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
        List<Pod> lesser = running.stream()
                .filter(pod ->
                        !CriticalPods.isCritical(pod) || CriticalPods.priority(pod) < CriticalPods.priority(critical))
                .toList();
        CriticalPodPreemption preemption = new CriticalPodPreemption(missing);
        return preemption.remainingShortfall(lesser).isEmpty() ? preemption.minimalVictims(lesser) : List.of();
    }

    /** Returns the remaining shortfall after these pods are removed. */
    private Map<String, Long> remainingShortfall(Collection<Pod> evicted) {
        Map<String, Long> left = new TreeMap<>(shortfall);
        evicted.forEach(pod -> left.replaceAll((resource, amount) -> amount - requestOf(pod, resource)));
        left.values().removeIf(amount -> amount <= 0);
        return left;
    }

    private static long requestOf(Pod pod, String resource) {
        return resource.equals(PODS)
                ? 1
                : PodRequests.compute(pod.getSpec(), Map.of()).getOrDefault(resource, 0L);
    }

    /** Selects from each QoS class only what the lower classes together cannot free. */
    private List<Pod> minimalVictims(List<Pod> lesser) {
        List<Pod> victims = new ArrayList<>();
        for (String quality : QOS_CLASSES) {
            List<Pod> others = new ArrayList<>(victims);
            lesser.stream()
                    .filter(pod -> QOS_CLASSES.indexOf(qosClass(pod)) > QOS_CLASSES.indexOf(quality))
                    .forEach(others::add);
            List<Pod> candidates = new ArrayList<>(
                    lesser.stream().filter(pod -> qosClass(pod).equals(quality)).toList());
            for (Map<String, Long> left = remainingShortfall(others);
                    !left.isEmpty();
                    left = remainingShortfall(others)) {
                Pod nearest = bestVictim(candidates, left);
                candidates.remove(nearest);
                others.add(nearest);
                victims.add(nearest);
            }
        }
        return victims;
    }

    private static String qosClass(Pod pod) {
        String quality = pod.getStatus() == null ? null : pod.getStatus().getQosClass();
        return Objects.requireNonNullElse(quality, "BestEffort");
    }

    /** Returns the pod that leaves the smallest shortfall, preferring smaller requests on a tie. */
    private static Pod bestVictim(List<Pod> candidates, Map<String, Long> left) {
        return candidates.stream()
                .min(Comparator.comparingDouble((Pod pod) -> distance(pod, left))
                        .thenComparing(pod -> requestOf(pod, PodRequests.MEMORY))
                        .thenComparing(pod -> requestOf(pod, PodRequests.CPU)))
                .orElseThrow();
    }

    private static double distance(Pod pod, Map<String, Long> left) {
        return left.entrySet().stream()
                .mapToDouble(each -> Math.max(0, 1 - (double) requestOf(pod, each.getKey()) / each.getValue()))
                .map(part -> part * part)
                .sum();
    }
}

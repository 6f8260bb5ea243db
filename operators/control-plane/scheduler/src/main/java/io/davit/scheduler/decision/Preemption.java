package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Filter.Reason;
import io.davit.scheduler.plugin.Fitness;
import io.davit.scheduler.plugin.devices.DevicesFilter;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a node where a pod fits after lower-priority pods are preempted, minimizing the number and priority of the
 * victims.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/">Pod priority and
 *     preemption</a>
 */
final class Preemption {

    private static final List<Reason> NO_HELP = Reason.lasting("Preemption is not helpful for scheduling");
    private static final List<Reason> NO_VICTIMS = Reason.lasting("No preemption victims found for incoming pod");

    /** The number of candidate nodes to look for, unless 10% of all nodes is more. */
    private static final int ENOUGH = 100;

    /** Sorts the most important pods first. */
    private static final Comparator<PodDemand> IMPORTANCE =
            Comparator.comparing(PodDemand::priority).reversed().thenComparing(PodDemand::started);

    private static final Comparator<Candidate> CHOICE = Comparator.comparing(Candidate::violations)
            .thenComparing(candidate -> candidate.top().priority())
            .thenComparing(Candidate::priorities)
            .thenComparing(candidate -> candidate.victims().size())
            .thenComparing(candidate -> candidate.top().started(), Comparator.reverseOrder());

    private final PodDemand pod;
    private final Fitness fitness;
    private final List<PodDisruptionBudget> budgets;

    /** The part of the message about the pod's ResourceClaims, which are checked before preemption. */
    private final String claims;

    Preemption(PodDemand pod, ClusterState cluster, Fitness fitness) {
        this.pod = pod;
        this.fitness = fitness;
        this.budgets = cluster.known().budgets().all();
        this.claims = DevicesFilter.outlook(pod, cluster);
    }

    /**
     * @param violations the number of victims whose eviction violates a PodDisruptionBudget
     */
    private record Candidate(NodeState node, List<PodDemand> victims, int violations) {

        /** Returns the most important victim: the longest-running of those with the highest priority. */
        PodDemand top() {
            return victims.stream().min(IMPORTANCE).orElseThrow();
        }

        /** Returns the sum of the victims' priorities, offset so that negative priorities also add to it. */
        long priorities() {
            return victims.stream()
                    .mapToLong(victim -> victim.priority() - (long) Integer.MIN_VALUE)
                    .sum();
        }
    }

    private String text(Map<NodeState, List<Reason>> rejected, String preemption) {
        return FailureText.of(rejected.values(), claims, preemption);
    }

    /** Attempts preemption for an unschedulable pod. */
    Decision instead(Map<NodeState, List<Reason>> rejected, Variation variation) {
        if ("Never".equals(pod.pod().getSpec().getPreemptionPolicy())) {
            return new Decision.Nowhere(text(rejected, "not eligible due to preemptionPolicy=Never."));
        }
        if (isWaiting(rejected)) {
            return new Decision.Waiting(text(rejected, "not eligible due to a terminating pod on the nominated node."));
        }
        Map<NodeState, List<Reason>> useless = new LinkedHashMap<>();
        List<NodeState> helpful = new ArrayList<>();
        rejected.forEach((node, reasons) -> {
            if (reasons.stream().allMatch(Reason::solvable)) {
                helpful.add(node);
            } else {
                useless.put(node, NO_HELP);
            }
        });
        int enough = Math.max(ENOUGH, rejected.size() / 10);
        List<Candidate> candidates = new ArrayList<>();
        for (NodeState node : variation.shuffled(helpful)) {
            if (candidates.size() < enough) {
                List<Reason> reasons = tryOn(node, candidates);
                if (!reasons.isEmpty()) {
                    useless.put(node, reasons);
                }
            }
        }
        return candidates.stream()
                .min(CHOICE)
                .<Decision>map(best -> new Decision.Preempting(
                        best.node().name(), best.victims(), FailureText.counted(rejected.values())))
                .orElseGet(() -> new Decision.Nowhere(text(rejected, FailureText.counted(useless.values()))));
    }

    /** Returns whether victims are still terminating on the pod's nominated node. */
    private boolean isWaiting(Map<NodeState, List<Reason>> rejected) {
        return rejected.entrySet().stream()
                .filter(each -> each.getKey().name().equals(pod.nominatedNode()))
                .filter(each -> each.getValue().stream().allMatch(Reason::solvable))
                .flatMap(each -> each.getKey().pods().stream())
                .anyMatch(other -> other.priority() < pod.priority() && other.isPreempted());
    }

    /** Adds the node to the candidates, or returns why it is not one. */
    private List<Reason> tryOn(NodeState node, List<Candidate> candidates) {
        List<PodDemand> lower = node.pods().stream()
                .filter(other -> other.priority() < pod.priority())
                .sorted(IMPORTANCE)
                .toList();
        if (lower.isEmpty()) {
            return NO_VICTIMS;
        }
        NodeState trial = node.copy();
        lower.forEach(other -> trial.remove(other.uid()));
        List<Reason> reasons = fitness.reasons(trial);
        if (!reasons.isEmpty()) {
            return reasons;
        }
        Set<String> budgeted =
                Budgets.violated(lower, budgets).stream().map(PodDemand::uid).collect(Collectors.toSet());
        List<PodDemand> victims = new ArrayList<>(lower.stream()
                .filter(other -> budgeted.contains(other.uid()))
                .filter(other -> !staysOn(trial, other))
                .toList());
        int violations = victims.size();
        lower.stream()
                .filter(other -> !budgeted.contains(other.uid()))
                .filter(other -> !staysOn(trial, other))
                .forEach(victims::add);
        candidates.add(new Candidate(node, List.copyOf(victims), violations));
        return List.of();
    }

    /** Reprieves a victim if both it and the preemptor fit. */
    private boolean staysOn(NodeState trial, PodDemand other) {
        trial.add(other);
        if (fitness.isGiven(trial)) {
            return true;
        }
        trial.remove(other.uid());
        return false;
    }
}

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
 * Finds the node where a pod fits once pods of lower priority are gone, and takes as few and as unimportant ones as it can.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/">Pod priority and preemption</a>
 */
final class Preemption {

    private static final List<Reason> NO_HELP = Reason.lasting("Preemption is not helpful for scheduling");
    private static final List<Reason> NO_VICTIMS = Reason.lasting("No preemption victims found for incoming pod");

    /** How many nodes with victims are enough to choose among, where a tenth of all is less. */
    private static final int ENOUGH = 100;

    /** First those that are missed most. */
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

    /** What the text says of the pod's claims, which are looked at before other pods are. */
    private final String claims;

    Preemption(PodDemand pod, ClusterState cluster, Fitness fitness) {
        this.pod = pod;
        this.fitness = fitness;
        this.budgets = cluster.known().budgets().all();
        this.claims = DevicesFilter.outlook(pod, cluster);
    }

    /** @param violations how many of the victims a disruption budget would rather keep */
    private record Candidate(NodeState node, List<PodDemand> victims, int violations) {

        /** The most important victim: of those with the highest priority, the one that has run longest. */
        PodDemand top() {
            return victims.stream().min(IMPORTANCE).orElseThrow();
        }

        /** Each victim counts, whatever its priority: the lowest is negative. */
        long priorities() {
            return victims.stream()
                    .mapToLong(victim -> victim.priority() - (long) Integer.MIN_VALUE)
                    .sum();
        }
    }

    private String text(Map<NodeState, List<Reason>> rejected, String preemption) {
        return FailureText.of(rejected.values(), claims, preemption);
    }

    /** What to do about a pod that fits nowhere. */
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

    /** Whether room is still being made on the node that the pod is nominated to. */
    private boolean isWaiting(Map<NodeState, List<Reason>> rejected) {
        return rejected.entrySet().stream()
                .filter(each -> each.getKey().name().equals(pod.nominatedNode()))
                .filter(each -> each.getValue().stream().allMatch(Reason::solvable))
                .flatMap(each -> each.getKey().pods().stream())
                .anyMatch(other -> other.priority() < pod.priority() && other.isPreempted());
    }

    /** Adds the node to the candidates, or says why it is none. */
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

    /** Puts a pod back if there is room for both. */
    private boolean staysOn(NodeState trial, PodDemand other) {
        trial.add(other);
        if (fitness.isGiven(trial)) {
            return true;
        }
        trial.remove(other.uid());
        return false;
    }
}

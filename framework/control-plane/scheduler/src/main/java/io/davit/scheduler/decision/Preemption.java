package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.FilterRunner;
import io.davit.scheduler.plugin.devices.DynamicResourcesFilter;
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

    private static final List<Reason> PREEMPTION_NOT_HELPFUL_REASONS =
            Reason.unresolvable("Preemption is not helpful for scheduling");
    private static final List<Reason> NO_VICTIMS_REASONS =
            Reason.unresolvable("No preemption victims found for incoming pod");

    /** The number of candidate nodes to look for, unless 10% of all nodes is more. */
    private static final int MIN_CANDIDATES = 100;

    /** Sorts the most important pods first. */
    private static final Comparator<PodInfo> MOST_IMPORTANT_FIRST =
            Comparator.comparing(PodInfo::priority).reversed().thenComparing(PodInfo::startTime);

    private static final Comparator<Candidate> CANDIDATE_ORDER = Comparator.comparing(Candidate::pdbViolationCount)
            .thenComparing(candidate -> candidate.mostImportantVictim().priority())
            .thenComparing(Candidate::prioritySum)
            .thenComparing(candidate -> candidate.victims().size())
            .thenComparing(candidate -> candidate.mostImportantVictim().startTime(), Comparator.reverseOrder());

    private final PodInfo pod;
    private final FilterRunner filterRunner;
    private final List<PodDisruptionBudget> disruptionBudgets;

    /** The part of the message about the pod's ResourceClaims, which are checked before preemption. */
    private final String resourceClaimsMessage;

    Preemption(PodInfo pod, ClusterSnapshot cluster, FilterRunner filterRunner) {
        this.pod = pod;
        this.filterRunner = filterRunner;
        this.disruptionBudgets = cluster.listers().disruptionBudgets().all();
        this.resourceClaimsMessage = DynamicResourcesFilter.postFilterMessage(pod, cluster);
    }

    /**
     * @param pdbViolationCount the number of victims whose eviction violates a PodDisruptionBudget
     */
    private record Candidate(NodeInfo node, List<PodInfo> victims, int pdbViolationCount) {

        /** Returns the most important victim: the longest-running of those with the highest priority. */
        PodInfo mostImportantVictim() {
            return victims.stream().min(MOST_IMPORTANT_FIRST).orElseThrow();
        }

        /** Returns the sum of the victims' priorities, offset so that negative priorities also add to it. */
        long prioritySum() {
            return victims.stream()
                    .mapToLong(victim -> victim.priority() - (long) Integer.MIN_VALUE)
                    .sum();
        }
    }

    private String formatMessage(Map<NodeInfo, List<Reason>> rejected, String preemption) {
        return UnschedulableMessage.forRejectedNodes(rejected.values(), resourceClaimsMessage, preemption);
    }

    /** Attempts preemption for an unschedulable pod. */
    Decision preempt(Map<NodeInfo, List<Reason>> rejected, SchedulerRandom schedulerRandom) {
        if ("Never".equals(pod.pod().getSpec().getPreemptionPolicy())) {
            return new Decision.Unschedulable(formatMessage(rejected, "not eligible due to preemptionPolicy=Never."));
        }
        if (hasTerminatingVictims(rejected)) {
            return new Decision.AwaitingVictims(
                    formatMessage(rejected, "not eligible due to a terminating pod on the nominated node."));
        }
        Map<NodeInfo, List<Reason>> failedNodes = new LinkedHashMap<>();
        List<NodeInfo> potentialNodes = new ArrayList<>();
        rejected.forEach((node, reasons) -> {
            if (reasons.stream().allMatch(Reason::resolvable)) {
                potentialNodes.add(node);
            } else {
                failedNodes.put(node, PREEMPTION_NOT_HELPFUL_REASONS);
            }
        });
        int candidatesToFind = Math.max(MIN_CANDIDATES, rejected.size() / 10);
        List<Candidate> candidates = new ArrayList<>();
        for (NodeInfo node : schedulerRandom.rotateRandomly(potentialNodes)) {
            if (candidates.size() < candidatesToFind) {
                List<Reason> reasons = dryRunOnNode(node, candidates);
                if (!reasons.isEmpty()) {
                    failedNodes.put(node, reasons);
                }
            }
        }
        return candidates.stream()
                .min(CANDIDATE_ORDER)
                .<Decision>map(best -> new Decision.Preempting(
                        best.node().name(), best.victims(), UnschedulableMessage.summarize(rejected.values())))
                .orElseGet(() -> new Decision.Unschedulable(
                        formatMessage(rejected, UnschedulableMessage.summarize(failedNodes.values()))));
    }

    /** Returns whether victims are still terminating on the pod's nominated node. */
    private boolean hasTerminatingVictims(Map<NodeInfo, List<Reason>> rejected) {
        return rejected.entrySet().stream()
                .filter(each -> each.getKey().name().equals(pod.nominatedNode()))
                .filter(each -> each.getValue().stream().allMatch(Reason::resolvable))
                .flatMap(each -> each.getKey().pods().stream())
                .anyMatch(other -> other.priority() < pod.priority() && other.isPreempted());
    }

    /** Adds the node to the candidates, or returns why it is not one. */
    private List<Reason> dryRunOnNode(NodeInfo node, List<Candidate> candidates) {
        List<PodInfo> lower = node.pods().stream()
                .filter(other -> other.priority() < pod.priority())
                .sorted(MOST_IMPORTANT_FIRST)
                .toList();
        if (lower.isEmpty()) {
            return NO_VICTIMS_REASONS;
        }
        NodeInfo trial = node.copy();
        lower.forEach(other -> trial.removePod(other.uid()));
        List<Reason> reasons = filterRunner.rejectionReasons(trial);
        if (!reasons.isEmpty()) {
            return reasons;
        }
        Set<String> pdbViolatingUids = DisruptionBudgets.findPodsViolatingPdbs(lower, disruptionBudgets).stream()
                .map(PodInfo::uid)
                .collect(Collectors.toSet());
        List<PodInfo> victims = new ArrayList<>(lower.stream()
                .filter(other -> pdbViolatingUids.contains(other.uid()))
                .filter(other -> !reprievePod(trial, other))
                .toList());
        int violations = victims.size();
        lower.stream()
                .filter(other -> !pdbViolatingUids.contains(other.uid()))
                .filter(other -> !reprievePod(trial, other))
                .forEach(victims::add);
        if (victims.isEmpty()) {
            return NO_VICTIMS_REASONS; // only an extender rejected the node
        }
        candidates.add(new Candidate(node, List.copyOf(victims), violations));
        return List.of();
    }

    /** Reprieves a victim if both it and the preemptor fit. */
    private boolean reprievePod(NodeInfo trial, PodInfo other) {
        trial.addPod(other);
        if (filterRunner.isFeasible(trial)) {
            return true;
        }
        trial.removePod(other.uid());
        return false;
    }
}

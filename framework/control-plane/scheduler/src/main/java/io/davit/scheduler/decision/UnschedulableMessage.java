package io.davit.scheduler.decision;

import io.davit.scheduler.plugin.FilterPlugin.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats kube-scheduler's message for an unschedulable pod. */
final class UnschedulableMessage {

    private UnschedulableMessage() {}

    /**
     * Returns the message for a pod that all nodes rejected.
     *
     * @param resourceClaimsMessage the part about the pod's ResourceClaims
     * @param preemptionMessage why preemption does not help
     */
    static String forRejectedNodes(
            Collection<List<Reason>> rejected, String resourceClaimsMessage, String preemptionMessage) {
        return "%s %s, preemption: %s".formatted(summarize(rejected), resourceClaimsMessage, preemptionMessage);
    }

    /** Returns the message for a pod that was rejected before any node was checked, with kube-scheduler's suffix. */
    static String forRejectedPod(String rejection, int nodeCount) {
        return "0/%d nodes are available: %s. not found".formatted(nodeCount, rejection);
    }

    /** Counts the reasons, given one list per node. The result is sorted as strings, so 10 comes before 2. */
    static String summarize(Collection<List<Reason>> reasons) {
        Map<String, Integer> counts = new TreeMap<>();
        reasons.forEach(each -> each.forEach(reason -> counts.merge(reason.message(), 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .sorted()
                .collect(Collectors.joining(", ", "0/" + reasons.size() + " nodes are available: ", "."));
    }
}

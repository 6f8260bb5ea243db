package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.FilterRunner;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of filtering nodes for a pod.
 *
 * @param feasibleNodes the feasible nodes, up to the number to score
 * @param rejectedNodes all nodes with their reasons, if none is feasible
 */
record FilterResult(List<NodeInfo> feasibleNodes, Map<NodeInfo, List<Reason>> rejectedNodes) {

    static FilterResult findFeasibleNodes(
            PodInfo pod,
            List<NodeInfo> nodes,
            FilterRunner filterRunner,
            Profile profile,
            SchedulerRandom schedulerRandom) {
        String nominated = pod.nominatedNode();
        if (!nominated.isEmpty()) {
            for (NodeInfo node : nodes) {
                if (node.name().equals(nominated)
                        && filterRunner.isFeasible(node)
                        && !runExtenders(pod, List.of(node), profile, new LinkedHashMap<>())
                                .isEmpty()) {
                    return new FilterResult(List.of(node), Map.of());
                }
            }
        }
        List<NodeInfo> feasible = new ArrayList<>();
        Map<NodeInfo, List<Reason>> rejected = new LinkedHashMap<>();
        int nodesToFind = profile.feasibleNodesToFind(nodes.size());
        int start = schedulerRandom.nextStartIndex(nodes.size());
        int evaluatedCount = 0;
        while (evaluatedCount < nodes.size() && feasible.size() < nodesToFind) {
            NodeInfo node = nodes.get((start + evaluatedCount++) % nodes.size());
            List<Reason> reasons = filterRunner.rejectionReasons(node);
            if (reasons.isEmpty()) {
                feasible.add(node);
            } else {
                rejected.put(node, reasons);
            }
        }
        schedulerRandom.recordEvaluatedNodes(evaluatedCount);
        return new FilterResult(runExtenders(pod, feasible, profile, rejected), rejected);
    }

    private static List<NodeInfo> runExtenders(
            PodInfo pod, List<NodeInfo> nodes, Profile profile, Map<NodeInfo, List<Reason>> rejected) {
        List<NodeInfo> feasible = nodes;
        for (Extender extender : profile.extenders()) {
            feasible = extender.filter(pod, feasible, rejected);
        }
        return feasible;
    }
}

package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Filter.Reason;
import io.davit.scheduler.plugin.Fitness;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of filtering nodes for a pod.
 *
 * @param fitting the feasible nodes, up to the number to score
 * @param rejected all nodes with their reasons, if none is feasible
 */
record Search(List<NodeState> fitting, Map<NodeState, List<Reason>> rejected) {

    static Search of(PodDemand pod, List<NodeState> nodes, Fitness fitness, Profile profile, Variation variation) {
        String nominated = pod.nominatedNode();
        if (!nominated.isEmpty()) {
            for (NodeState node : nodes) {
                if (node.name().equals(nominated) && fitness.isGiven(node)) {
                    return new Search(List.of(node), Map.of());
                }
            }
        }
        List<NodeState> fitting = new ArrayList<>();
        Map<NodeState, List<Reason>> rejected = new LinkedHashMap<>();
        int enough = profile.enough(nodes.size());
        int start = variation.start(nodes.size());
        int seen = 0;
        while (seen < nodes.size() && fitting.size() < enough) {
            NodeState node = nodes.get((start + seen++) % nodes.size());
            List<Reason> reasons = fitness.reasons(node);
            if (reasons.isEmpty()) {
                fitting.add(node);
            } else {
                rejected.put(node, reasons);
            }
        }
        variation.lookedAt(seen);
        for (Extender extender : profile.extenders()) {
            fitting = extender.filter(pod, fitting, rejected);
        }
        return new Search(fitting, rejected);
    }
}

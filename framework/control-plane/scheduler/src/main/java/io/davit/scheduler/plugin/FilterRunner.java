package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.PreFilterRejection;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the filter plugins for one pod. */
public final class FilterRunner {

    private final PodInfo pod;
    private final List<NamedNodeCheck> checks;
    private final NodeCheck[] activeChecks;

    private record NamedNodeCheck(String plugin, NodeCheck check) {}

    private FilterRunner(PodInfo pod, List<NamedNodeCheck> checks) {
        this.pod = pod;
        this.checks = checks;
        this.activeChecks = checks.stream()
                .map(NamedNodeCheck::check)
                .filter(check -> check != FilterPlugin.ACCEPT_ALL_NODES)
                .toArray(NodeCheck[]::new);
    }

    public static FilterRunner of(PodInfo pod, ClusterSnapshot cluster, List<FilterPlugin.NamedFilter> filters) {
        return new FilterRunner(
                pod,
                filters.stream()
                        .map(each ->
                                new NamedNodeCheck(each.name(), each.filter().preFilter(pod, cluster)))
                        .toList());
    }

    /** Returns why the pod is unschedulable on any node, if it is. */
    public Optional<String> preFilterRejection() {
        return checks.stream()
                .map(NamedNodeCheck::check)
                .filter(PreFilterRejection.class::isInstance)
                .map(check -> ((PreFilterRejection) check).message())
                .findFirst();
    }

    public boolean isFeasible(NodeInfo node) {
        return rejectionReasons(node).isEmpty();
    }

    /**
     * Returns the reasons of the first filter that rejects the node, or an empty list. The pod must fit both with and
     * without the nominated pods, which may still be scheduled elsewhere.
     */
    public List<Reason> rejectionReasons(NodeInfo node) {
        List<PodInfo> nominatedPods = node.competingNominatedPods(pod);
        List<Reason> reasons =
                nominatedPods.isEmpty() ? List.of() : firstFailingFilterReasons(withNominatedPods(node, nominatedPods));
        return reasons.isEmpty() ? firstFailingFilterReasons(node) : reasons;
    }

    /** Returns the reasons of every filter that rejects the node, by plugin name. */
    public Map<String, List<Reason>> reasonsByPlugin(NodeInfo node) {
        List<PodInfo> nominatedPods = node.competingNominatedPods(pod);
        NodeInfo full = nominatedPods.isEmpty() ? node : withNominatedPods(node, nominatedPods);
        Map<String, List<Reason>> all = new LinkedHashMap<>();
        for (NamedNodeCheck each : checks) {
            List<Reason> reasons = each.check().rejectionReasons(node);
            List<Reason> secondPass =
                    reasons.isEmpty() && full != node ? each.check().rejectionReasons(full) : reasons;
            if (!secondPass.isEmpty()) {
                all.put(each.plugin(), secondPass);
            }
        }
        return all;
    }

    private static NodeInfo withNominatedPods(NodeInfo node, List<PodInfo> nominatedPods) {
        NodeInfo full = node.copy();
        nominatedPods.forEach(full::addPod);
        return full;
    }

    private List<Reason> firstFailingFilterReasons(NodeInfo node) {
        for (NodeCheck each : activeChecks) {
            List<Reason> reasons = each.rejectionReasons(node);
            if (!reasons.isEmpty()) {
                return reasons;
            }
        }
        return List.of();
    }
}

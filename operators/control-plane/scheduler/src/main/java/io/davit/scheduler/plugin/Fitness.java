package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Filter.Check;
import io.davit.scheduler.plugin.Filter.Reason;
import io.davit.scheduler.plugin.Filter.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the filter plugins for one pod. */
public final class Fitness {

    private final PodDemand pod;
    private final List<Prepared> checks;
    private final Check[] asked;

    private record Prepared(String plugin, Check check) {}

    private Fitness(PodDemand pod, List<Prepared> checks) {
        this.pod = pod;
        this.checks = checks;
        this.asked = checks.stream()
                .map(Prepared::check)
                .filter(check -> check != Filter.ANY_NODE)
                .toArray(Check[]::new);
    }

    public static Fitness of(PodDemand pod, ClusterState cluster, List<Filter.Named> filters) {
        return new Fitness(
                pod,
                filters.stream()
                        .map(each -> new Prepared(each.plugin(), each.filter().prepare(pod, cluster)))
                        .toList());
    }

    /** Returns why the pod is unschedulable on any node, if it is. */
    public Optional<String> refusal() {
        return checks.stream()
                .map(Prepared::check)
                .filter(Refusal.class::isInstance)
                .map(check -> ((Refusal) check).message())
                .findFirst();
    }

    public boolean isGiven(NodeState node) {
        return reasons(node).isEmpty();
    }

    /**
     * Returns the reasons of the first filter that rejects the node, or an empty list. The pod must fit both with and
     * without the nominated pods, which may still be scheduled elsewhere.
     */
    public List<Reason> reasons(NodeState node) {
        List<PodDemand> expected = node.expected(pod);
        List<Reason> reasons = expected.isEmpty() ? List.of() : first(full(node, expected));
        return reasons.isEmpty() ? first(node) : reasons;
    }

    /** Returns the reasons of every filter that rejects the node, by plugin name. */
    public Map<String, List<Reason>> all(NodeState node) {
        List<PodDemand> expected = node.expected(pod);
        NodeState full = expected.isEmpty() ? node : full(node, expected);
        Map<String, List<Reason>> all = new LinkedHashMap<>();
        for (Prepared each : checks) {
            List<Reason> reasons = each.check().reasons(node);
            List<Reason> later =
                    reasons.isEmpty() && full != node ? each.check().reasons(full) : reasons;
            if (!later.isEmpty()) {
                all.put(each.plugin(), later);
            }
        }
        return all;
    }

    private static NodeState full(NodeState node, List<PodDemand> expected) {
        NodeState full = node.copy();
        expected.forEach(full::add);
        return full;
    }

    private List<Reason> first(NodeState node) {
        for (Check each : asked) {
            List<Reason> reasons = each.reasons(node);
            if (!reasons.isEmpty()) {
                return reasons;
            }
        }
        return List.of();
    }
}

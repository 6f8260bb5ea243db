package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import java.util.List;
import java.util.function.ToLongFunction;

/** A score plugin, which ranks the feasible nodes from 0 to 100. */
@FunctionalInterface
public interface Score {

    long MOST = 100;

    /**
     * Scores the nodes.
     *
     * @param nodes the feasible nodes
     * @return one score per node
     */
    long[] of(PodDemand pod, List<NodeState> nodes, ClusterState cluster);

    /**
     * @param plugin the plugin's name in kube-scheduler
     * @param weight the multiplier of its scores
     */
    record Weighted(String plugin, int weight, Score score) {

        public Weighted weighing(int other) {
            return new Weighted(plugin, other, score);
        }
    }

    public static long[] each(List<NodeState> nodes, ToLongFunction<NodeState> value) {
        long[] values = new long[nodes.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value.applyAsLong(nodes.get(i));
        }
        return values;
    }
}

package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import java.util.List;
import java.util.function.ToLongFunction;

/** A score plugin, which ranks the feasible nodes from 0 to 100. */
@FunctionalInterface
public interface ScorePlugin {

    long MAX_SCORE = 100;

    /**
     * Scores the nodes.
     *
     * @param nodes the feasible nodes
     * @return one score per node
     */
    long[] scoreNodes(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster);

    /**
     * @param name the plugin's name in kube-scheduler
     * @param weight the multiplier of its scores
     */
    record WeightedPlugin(String name, int weight, ScorePlugin score) {

        public WeightedPlugin withWeight(int newWeight) {
            return new WeightedPlugin(name, newWeight, score);
        }
    }

    public static long[] scoreEach(List<NodeInfo> nodes, ToLongFunction<NodeInfo> value) {
        long[] values = new long[nodes.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value.applyAsLong(nodes.get(i));
        }
        return values;
    }
}

package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import java.util.List;
import java.util.function.ToLongFunction;

/** Says how well the nodes that can take a pod fit it, from 0 to 100. */
@FunctionalInterface
public interface Score {

    long MOST = 100;

    /**
     * @param nodes those that can take the pod
     * @return a score for each
     */
    long[] of(PodDemand pod, List<NodeState> nodes, ClusterState cluster);

    /**
     * @param plugin what kube-scheduler calls it
     * @param weight how much it counts beside the others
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

package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import java.util.List;

/** Says which nodes cannot take a pod. */
@FunctionalInterface
public interface Filter {

    /** The answer of a filter that has nothing to say about a pod. */
    Check ANY_NODE = node -> List.of();

    /** Looks once at the pod and the cluster, before single nodes are asked about. */
    Check prepare(PodDemand pod, ClusterState cluster);

    /** The answer for one node, also for a {@linkplain NodeState#copy copy} of one with other pods than it has. */
    @FunctionalInterface
    interface Check {

        /** Why not; empty if the node will do. */
        List<Reason> reasons(NodeState node);
    }

    /** The answer for a pod that no node could take, whatever it is like. */
    record Refusal(String message) implements Check {

        @Override
        public List<Reason> reasons(NodeState node) {
            return Reason.lasting(message);
        }
    }

    /**
     * Why a node cannot take a pod.
     *
     * @param text as it is counted in the message
     * @param solvable whether it may help to take pods from the node
     */
    record Reason(String text, boolean solvable) {

        public static List<Reason> solvable(String text) {
            return List.of(new Reason(text, true));
        }

        public static List<Reason> lasting(String text) {
            return List.of(new Reason(text, false));
        }
    }

    /** @param plugin what kube-scheduler calls it */
    record Named(String plugin, Filter filter) {}
}

package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import java.util.List;

/** A filter plugin, which rules out the nodes that cannot run a pod. */
@FunctionalInterface
public interface FilterPlugin {

    /** The check of a filter that does not apply to a pod. */
    Check ANY_NODE = node -> List.of();

    /** Precomputes the check for a pod before any node is filtered, like kube-scheduler's PreFilter. */
    Check prepare(PodInfo pod, ClusterSnapshot cluster);

    /** Checks one node, or a {@linkplain NodeInfo#copy copy} of one with different pods. */
    @FunctionalInterface
    interface Check {

        /** Returns why the node is rejected, or an empty list if it is feasible. */
        List<Reason> rejectionReasons(NodeInfo node);
    }

    /** The check for a pod that is unschedulable on any node. */
    record Rejection(String message) implements Check {

        @Override
        public List<Reason> rejectionReasons(NodeInfo node) {
            return Reason.unresolvable(message);
        }
    }

    /**
     * A reason why a node cannot run a pod.
     *
     * @param text the reason as it appears in the message
     * @param resolvable whether preemption may help
     */
    record Reason(String text, boolean resolvable) {

        public static List<Reason> resolvableByPreemption(String text) {
            return List.of(new Reason(text, true));
        }

        public static List<Reason> unresolvable(String text) {
            return List.of(new Reason(text, false));
        }
    }

    /**
     * @param plugin the plugin's name in kube-scheduler
     */
    record NamedFilter(String plugin, FilterPlugin filter) {}
}

package io.davit.scheduler.plugin;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import java.util.List;

/** A filter plugin, which rules out the nodes that cannot run a pod. */
@FunctionalInterface
public interface FilterPlugin {

    /** The check of a filter that does not apply to a pod. */
    NodeCheck ACCEPT_ALL_NODES = node -> List.of();

    /** Precomputes the check for a pod before any node is filtered, like kube-scheduler's PreFilter. */
    NodeCheck preFilter(PodInfo pod, ClusterSnapshot cluster);

    /** Checks one node, or a {@linkplain NodeInfo#copy copy} of one with different pods. */
    @FunctionalInterface
    interface NodeCheck {

        /** Returns why the node is rejected, or an empty list if it is feasible. */
        List<Reason> rejectionReasons(NodeInfo node);
    }

    /** The check for a pod that is unschedulable on any node. */
    record PreFilterRejection(String message) implements NodeCheck {

        @Override
        public List<Reason> rejectionReasons(NodeInfo node) {
            return Reason.unresolvable(message);
        }
    }

    /**
     * A reason why a node cannot run a pod.
     *
     * @param message the reason as it appears in the message
     * @param resolvable whether preemption may help
     */
    record Reason(String message, boolean resolvable) {

        public static List<Reason> resolvableByPreemption(String message) {
            return List.of(new Reason(message, true));
        }

        public static List<Reason> unresolvable(String message) {
            return List.of(new Reason(message, false));
        }
    }

    /**
     * @param name the plugin's name in kube-scheduler
     */
    record NamedFilter(String name, FilterPlugin filter) {}
}

package io.davit.node.eviction;

/**
 * Why a node ends a pod.
 *
 * @param reason of the pod's status, and of its Event
 * @param message of both
 * @param disruption the message of the pod's condition {@code DisruptionTarget}; empty if the end is no disruption
 */
public record End(String reason, String message, String disruption) {

    static final End FOR_A_CRITICAL_POD = new End(
            "Preempting",
            "Preempted in order to admit critical pod",
            "Pod was preempted by Kubelet to accommodate a critical pod.");

    static End evicted(String message) {
        return new End("Evicted", message, message);
    }
}

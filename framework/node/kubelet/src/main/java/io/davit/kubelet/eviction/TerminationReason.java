package io.davit.kubelet.eviction;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a node terminates a pod.
 *
 * @param reason the reason in the pod's status and Event
 * @param message the message in both
 * @param disruptionMessage the message of the {@code DisruptionTarget} condition; empty if the termination is not a disruption
 */
public record TerminationReason(String reason, String message, String disruptionMessage) {

    static final TerminationReason PREEMPTED = new TerminationReason(
            "Preempting",
            "Preempted in order to admit critical pod",
            "Pod was preempted by Kubelet to accommodate a critical pod.");

    private static final String EVICTED_REASON = "Evicted";

    static TerminationReason evicted(String message) {
        return new TerminationReason(EVICTED_REASON, message, message);
    }

    /** Exceeding its own limit is the pod's fault, so it is not a disruption. */
    static TerminationReason limitExceeded(String message) {
        return new TerminationReason(EVICTED_REASON, message, "");
    }

    /** Returns whether this is the reason of a pod that was evicted to free resources. */
    public static boolean isEviction(@Nullable String reason) {
        return EVICTED_REASON.equals(reason);
    }
}

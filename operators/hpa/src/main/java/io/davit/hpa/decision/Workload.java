package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of an HPA's scale target.
 *
 * @param specReplicas the desired replica count
 * @param statusReplicas the actual replica count
 * @param selector the pod selector
 * @param problem the reason its pods cannot be determined
 */
public record Workload(
        String namespace,
        int specReplicas,
        int statusReplicas,
        LabelSelector selector,
        List<Pod> pods,
        @Nullable Problem problem) {

    public Workload {
        pods = List.copyOf(pods);
    }

    public Workload(String namespace, int specReplicas, int statusReplicas, LabelSelector selector, List<Pod> pods) {
        this(namespace, specReplicas, statusReplicas, selector, pods, null);
    }

    /**
     * A problem with the selector.
     *
     * @param condition the message of the condition
     */
    public record Problem(String event, String message, String reason, String condition) {

        public static Problem missing() {
            return new Problem(
                    "SelectorRequired",
                    "selector is required",
                    "InvalidSelector",
                    "the HPA target's scale is missing a selector");
        }

        public static Problem unreadable(String reason) {
            String message = "couldn't convert selector into a corresponding internal selector object: " + reason;
            return new Problem("InvalidSelector", message, "InvalidSelector", message);
        }

        /**
         * @param autoscalers the HPAs that select some of the same pods
         */
        public static Problem shared(String selector, List<String> autoscalers) {
            String message = "pods by selector %s are controlled by multiple HPAs: [%s]"
                    .formatted(selector, String.join(" ", autoscalers));
            return new Problem("AmbiguousSelector", message, "AmbiguousSelector", message);
        }
    }
}

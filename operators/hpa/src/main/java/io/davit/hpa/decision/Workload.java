package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an HPA's scale target.
 *
 * @param specReplicas the desired replica count
 * @param statusReplicas the actual replica count
 * @param selector the pod selector
 * @param selectorProblem the reason its pods cannot be determined
 */
public record Workload(
        String namespace,
        int specReplicas,
        int statusReplicas,
        LabelSelector selector,
        List<Pod> pods,
        @Nullable SelectorProblem selectorProblem) {

    public Workload {
        pods = List.copyOf(pods);
    }

    public Workload(String namespace, int specReplicas, int statusReplicas, LabelSelector selector, List<Pod> pods) {
        this(namespace, specReplicas, statusReplicas, selector, pods, null);
    }

    /** Returns whether a pod is ready. Without a selector, only the replica count is known. */
    public boolean hasReadyPod() {
        return selectorProblem == null ? remainingPods().anyMatch(PodGroups::isReady) : statusReplicas > 0;
    }

    /** Returns the number of pods that have been ready for a minute. */
    public int warmedUpPodCount(Instant now) {
        return (int)
                remainingPods().filter(pod -> PodGroups.hasWarmedUp(pod, now)).count();
    }

    private Stream<Pod> remainingPods() {
        return pods.stream().filter(pod -> !pod.isMarkedForDeletion());
    }

    /**
     * A problem with the selector.
     *
     * @param conditionMessage the message of the condition
     */
    public record SelectorProblem(String eventReason, String message, String reason, String conditionMessage) {

        public static SelectorProblem missing() {
            return new SelectorProblem(
                    "SelectorRequired",
                    "selector is required",
                    "InvalidSelector",
                    "the HPA target's scale is missing a selector");
        }

        public static SelectorProblem invalid(String reason) {
            String message = "couldn't convert selector into a corresponding internal selector object: " + reason;
            return new SelectorProblem("InvalidSelector", message, "InvalidSelector", message);
        }

        /**
         * @param autoscalers the HPAs that select some of the same pods
         */
        public static SelectorProblem ambiguous(String selector, List<String> autoscalers) {
            String message = "pods by selector %s are controlled by multiple HPAs: [%s]"
                    .formatted(selector, String.join(" ", autoscalers));
            return new SelectorProblem("AmbiguousSelector", message, "AmbiguousSelector", message);
        }
    }
}

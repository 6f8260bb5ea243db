package io.davit.operator.runtime.reconcile.dependent;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;

/** Recognizes the pods that should run forever but have ended, as after a node-pressure eviction or a node shutdown. */
public final class FinishedPods {
    /** The kubelet may reject a pod as soon as it is created, and would reject each replacement too. */
    private static final Duration MIN_AGE_IF_NEVER_STARTED = Duration.ofSeconds(30);

    private FinishedPods() {}

    public static boolean hasFinished(Pod pod) {
        return "Always".equals(pod.getSpec().getRestartPolicy())
                && pod.getStatus() != null
                && ("Failed".equals(pod.getStatus().getPhase())
                        || "Succeeded".equals(pod.getStatus().getPhase()));
    }

    static Duration replacementDelay(Pod pod, Instant now) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return pod.getStatus().getContainerStatuses().isEmpty()
                ? Duration.between(now, created.plus(MIN_AGE_IF_NEVER_STARTED))
                : Duration.ZERO;
    }
}

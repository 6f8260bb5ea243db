package io.davit.controllers.workloads;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Volume;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Classifies pods for workload controllers. */
public final class PodStates {

    private PodStates() {}

    public static String phase(Pod pod) {
        return pod.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), "");
    }

    /** Returns whether the pod is in a terminal phase. */
    public static boolean isTerminal(Pod pod) {
        return phase(pod).equals("Succeeded") || phase(pod).equals("Failed");
    }

    public static boolean isScheduled(Pod pod) {
        return pod.getSpec().getNodeName() != null
                && !pod.getSpec().getNodeName().isEmpty();
    }

    public static boolean isReady(Pod pod) {
        return readyCondition(pod).isPresent();
    }

    /** Returns when the pod became ready; empty if it is not ready. */
    public static Optional<Instant> readySince(Pod pod) {
        return readyCondition(pod).map(PodCondition::getLastTransitionTime).map(Instant::parse);
    }

    /** Since when the pod is not ready; empty if it is, or if its kubelet has not said so. */
    public static Optional<Instant> unreadySince(Pod pod) {
        return findReadyCondition(pod, "False")
                .map(PodCondition::getLastTransitionTime)
                .map(Instant::parse);
    }

    /** Returns when the pod counts as available; empty if it is not ready. */
    public static Optional<Instant> availableAt(Pod pod, int minReadySeconds) {
        return minReadySeconds == 0
                ? readyCondition(pod).map(any -> Instant.MIN)
                : readySince(pod).map(since -> since.plusSeconds(minReadySeconds));
    }

    /**
     * Returns the name of the PVC that a pod's volume uses, if any. For an ephemeral volume, it consists of the pod's
     * name and the volume's.
     */
    public static Optional<String> pvcName(Pod pod, Volume volume) {
        if (volume.getPersistentVolumeClaim() != null) {
            return Optional.of(volume.getPersistentVolumeClaim().getClaimName());
        }
        return volume.getEphemeral() == null
                ? Optional.empty()
                : Optional.of(pod.getMetadata().getName() + "-" + volume.getName());
    }

    private static Optional<PodCondition> readyCondition(Pod pod) {
        return findReadyCondition(pod, "True");
    }

    private static Optional<PodCondition> findReadyCondition(Pod pod, String status) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition ->
                                condition.getType().equals("Ready") && status.equals(condition.getStatus()))
                        .findFirst();
    }
}

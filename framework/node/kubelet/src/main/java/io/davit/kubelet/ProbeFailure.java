package io.davit.kubelet;

import io.davit.kubelet.ContainerRuntime.Exited;
import io.davit.kubelet.ContainerRuntime.Unhealthy;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Locale;

/** Kills a container whose startup or liveness probe has reached its failure threshold. */
record ProbeFailure(Pod pod, Container container, Unhealthy unhealthy) {

    private static final long DEFAULT_GRACE_SECONDS = 30;

    /** Exit code after SIGTERM. */
    private static final int SIGTERM_EXIT_CODE = 143;

    /** Stops the container. One that exits on the signal gets the signal's exit code, and is therefore restarted. */
    Exited stopContainer(ContainerRuntime runtime) {
        Long probeGrace = unhealthy.probe().getTerminationGracePeriodSeconds();
        Long podGrace = pod.getSpec().getTerminationGracePeriodSeconds();
        long grace = probeGrace != null ? probeGrace : podGrace != null ? podGrace : DEFAULT_GRACE_SECONDS;
        Exited end =
                runtime.stop(pod, container, unhealthy.time(), unhealthy.time().plusSeconds(grace));
        return end.exitCode() == 0 ? Exited.of(SIGTERM_EXIT_CODE, end.time()) : end;
    }

    /** @param restartPolicy {@code Always}, {@code OnFailure} or {@code Never} */
    void recordEvents(PodSyncResult podSyncResult, String restartPolicy) {
        for (int i = 0; i < unhealthy.failureCount(); i++) {
            podSyncResult.addEvent(unhealthyEvent(unhealthy.probeType(), unhealthy.error()));
        }
        podSyncResult.addEvent(PodEvent.normal(
                "Killing",
                "Container %s failed %s probe%s"
                        .formatted(
                                container.getName(),
                                unhealthy.probeType().toLowerCase(Locale.ROOT),
                                restartPolicy.equals("Never") ? "" : ", will be restarted")));
    }

    /** Returns the Event for one probe failure. */
    static PodEvent unhealthyEvent(String probe, String error) {
        return PodEvent.warning("Unhealthy", probe + " probe failed: " + error);
    }
}

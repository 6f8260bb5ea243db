package io.davit.kubelet;

import io.davit.kubelet.ContainerRuntime.Ended;
import io.davit.kubelet.ContainerRuntime.Unhealthy;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Locale;

/** Kills a container whose startup or liveness probe has reached its failure threshold. */
record ProbeFailure(Pod pod, Container container, Unhealthy unhealthy) {

    private static final long USUAL_GRACE = 30;

    /** Exit code after SIGTERM. */
    private static final int TERMINATED = 143;

    /** Stops the container. One that exits on the signal gets the signal's exit code, and is therefore restarted. */
    Ended end(ContainerRuntime runtime) {
        Long own = unhealthy.probe().getTerminationGracePeriodSeconds();
        Long usual = pod.getSpec().getTerminationGracePeriodSeconds();
        long grace = own != null ? own : usual != null ? usual : USUAL_GRACE;
        Ended end = runtime.stop(pod, container, unhealthy.at(), unhealthy.at().plusSeconds(grace));
        return end.exitCode() == 0 ? Ended.with(TERMINATED, end.at()) : end;
    }

    /** @param restarts {@code Always}, {@code OnFailure} or {@code Never} */
    void recordEvents(PodSyncResult podSyncResult, String restarts) {
        for (int i = 0; i < unhealthy.failures(); i++) {
            podSyncResult.addEvent(event(unhealthy.name(), unhealthy.complaint()));
        }
        podSyncResult.addEvent(PodEvent.normal(
                "Killing",
                "Container %s failed %s probe%s"
                        .formatted(
                                container.getName(),
                                unhealthy.name().toLowerCase(Locale.ROOT),
                                restarts.equals("Never") ? "" : ", will be restarted")));
    }

    /** Returns the Event for one probe failure. */
    static PodEvent event(String probe, String complaint) {
        return PodEvent.warning("Unhealthy", probe + " probe failed: " + complaint);
    }
}

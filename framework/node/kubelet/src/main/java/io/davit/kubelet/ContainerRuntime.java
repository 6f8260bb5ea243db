package io.davit.kubelet;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodAccess;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Instant;
import java.util.Optional;

/** Runs a node's containers on behalf of the agent, whose only state is each container's last reported status. */
public interface ContainerRuntime {

    /** Returns access to the logs, exec and ports of the containers in one cluster. */
    PodAccess podAccess(ClusterView cluster);

    /** Returns the name and version, such as {@code containerd://2.1.0}. */
    String version();

    /** Returns whether the runtime records the Events for pulls, starts and stops itself. */
    default boolean recordsEvents() {
        return false;
    }

    /**
     * Ensures that the pod's volumes and sandbox exist.
     *
     * @param proposedIp the pod IP to use if the runtime assigns none
     */
    default SandboxState ensureSandbox(Pod pod, String proposedIp) {
        return new SandboxReady(proposedIp);
    }

    /** Returns whether a container ran in the pod's current sandbox. Init containers run again in a new one. */
    default boolean isInSandbox(Pod pod, ContainerStatus reported) {
        return true;
    }

    /**
     * Starts or restarts a container. A start whose status was never reported is repeated with the same attempt number.
     *
     * @param attempt the restart count that the container will have
     */
    StartResult start(Pod pod, Container container, int attempt, Instant now);

    /** Returns the state of a started container. */
    RuntimeState inspect(Pod pod, Container container, ContainerStatus reported, Instant now);

    /**
     * Stops a container gracefully.
     *
     * @param requestedAt when the pod's deletion began
     * @param deadline when the container is killed
     * @return its termination, whose time may be in the future
     */
    Exited stop(Pod pod, Container container, Instant requestedAt, Instant deadline);

    /** Starts the {@code preStop} hook of a sidecar that must wait for other containers before it is stopped. */
    default void startPreStop(Pod pod, Container container, Instant deadline) {}

    /** The state of a pod's volumes and sandbox. */
    sealed interface SandboxState {}

    record SandboxReady(String address) implements SandboxState {}

    /**
     * @param reason the Event reason, such as {@code FailedMount}
     */
    record SandboxNotReady(String reason, String message) implements SandboxState {}

    /** The result of an attempt to start a container. */
    sealed interface StartResult {}

    record Started(String id, String imageId, Instant time) implements StartResult {}

    /** The container cannot start yet, for example because its image is being pulled. */
    record StartPending(Instant readyAt) implements StartResult {}

    /** @param reason such as {@code ErrImagePull} */
    record StartFailed(String reason, String message) implements StartResult {}

    /** The state of a container. */
    sealed interface RuntimeState {}

    /**
     * @param started whether its startup probe has passed
     * @param ready whether its readiness probe passes
     * @param readinessError the failure message of its readiness probe
     * @param nextChangeTime when the state may change next; empty if unknown
     */
    record Running(boolean started, boolean ready, Optional<String> readinessError, Optional<Instant> nextChangeTime)
            implements RuntimeState {}

    /**
     * The container is running, but must be killed because a probe failed.
     *
     * @param probeType {@code Startup} or {@code Liveness}
     * @param failureCount the number of probe failures
     * @param error the failure message
     * @param time the time of the last failure
     */
    record Unhealthy(String probeType, Probe probe, int failureCount, String error, Instant time)
            implements RuntimeState {}

    /** @param reason {@code Completed}, {@code Error} or {@code OOMKilled} */
    record Exited(int exitCode, String reason, Instant time, Optional<String> message) implements RuntimeState {
        public Exited(int exitCode, String reason, Instant at) {
            this(exitCode, reason, at, Optional.empty());
        }

        public static Exited of(int exitCode, Instant at) {
            return new Exited(exitCode, exitCode == 0 ? "Completed" : "Error", at);
        }
    }
}

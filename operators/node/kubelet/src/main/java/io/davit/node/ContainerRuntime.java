package io.davit.node;

import io.davit.node.access.PodAccess;
import io.davit.node.access.Surroundings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Instant;
import java.util.Optional;

/** Runs the containers of a node. The agent says which and when; the last reported status of a container is all that it remembers. */
public interface ContainerRuntime {

    /** What people ask of its containers, in one cluster. */
    PodAccess access(Surroundings around);

    /** Name and version, such as {@code containerd://2.1.0}. */
    String version();

    /** Whether it records the Events about pulls, starts and stops itself, when they happen. */
    default boolean recordsEvents() {
        return false;
    }

    /**
     * Makes sure that the pod has its volumes and its sandbox.
     *
     * @param proposed the pod's address if the runtime assigns none
     */
    default Sandbox sandbox(Pod pod, String proposed) {
        return new Prepared(proposed);
    }

    /** Whether a container ran in the pod's current sandbox. Init containers run again in a new one. */
    default boolean isInSandbox(Pod pod, ContainerStatus reported) {
        return true;
    }

    /**
     * Starts a container for the first time, or again. A start whose status was never reported is asked for again with the same attempt.
     *
     * @param attempt the restart count that the container will have
     */
    Start start(Pod pod, Container container, int attempt, Instant now);

    /** How a container is that was started. */
    State look(Pod pod, Container container, ContainerStatus reported, Instant now);

    /**
     * Asks a container to end.
     *
     * @param asked when the pod's deletion began
     * @param deadline when it is made to end
     * @return how it ends, maybe later than now
     */
    Ended stop(Pod pod, Container container, Instant asked, Instant deadline);

    /** The state of a pod's volumes and sandbox. */
    sealed interface Sandbox {}

    record Prepared(String address) implements Sandbox {}

    /** @param reason of the Event, such as {@code FailedMount} */
    record Unprepared(String reason, String message) implements Sandbox {}

    /** What became of an attempt to start a container. */
    sealed interface Start {}

    record Started(String id, String imageId, Instant at) implements Start {}

    /** Not yet: something has to be fetched or made ready first. */
    record Preparing(Instant done) implements Start {}

    /** @param reason such as {@code ErrImagePull} */
    record Refused(String reason, String message) implements Start {}

    /** How a container is. */
    sealed interface State {}

    /**
     * @param started whether its startup probe has passed
     * @param ready whether its readiness probe passes
     * @param complaint what its readiness probe gets while it fails
     * @param change when this may be different; empty if nothing is known
     */
    record Running(boolean started, boolean ready, Optional<String> complaint, Optional<Instant> change)
            implements State {}

    /**
     * It runs, but has to be ended for what a probe has found.
     *
     * @param name {@code Startup} or {@code Liveness}
     * @param failures how often the probe has failed
     * @param complaint what it got
     * @param at when it failed for the last time
     */
    record Unhealthy(String name, Probe probe, int failures, String complaint, Instant at) implements State {}

    /** @param reason {@code Completed}, {@code Error} or {@code OOMKilled} */
    record Ended(int exitCode, String reason, Instant at, Optional<String> message) implements State {
        public Ended(int exitCode, String reason, Instant at) {
            this(exitCode, reason, at, Optional.empty());
        }

        public static Ended with(int exitCode, Instant at) {
            return new Ended(exitCode, exitCode == 0 ? "Completed" : "Error", at);
        }
    }
}

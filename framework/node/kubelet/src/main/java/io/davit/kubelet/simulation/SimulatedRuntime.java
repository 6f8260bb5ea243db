package io.davit.kubelet.simulation;

import io.davit.kubelet.ContainerRuntime;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodAccess;
import io.davit.model.name.Simulation;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container runtime that runs no processes: it computes each container's state from the time and the pod's {@link
 * ContainerBehavior}. It keeps state only for interactive containers, so all others survive a restart of this process.
 */
public final class SimulatedRuntime implements ContainerRuntime {

    /** Registries in this top-level domain never exist. */
    private static final String INVALID_TLD = ".invalid";

    /** An image reference: registry, lowercase path, tag and digest. */
    private static final Pattern IMAGE_PATTERN =
            Pattern.compile("(?:[\\w.-]+(?::\\d+)?/)?[a-z0-9]+(?:[._/-]+[a-z0-9]+)*"
                    + "(?::\\w[\\w.-]{0,127})?(?:@[A-Za-z][\\w+.-]*:[0-9a-fA-F]{32,})?");

    private static final int MAX_CACHED_SHELL_EXITS = 1_000;
    private static final int SIGTERM_EXIT_CODE = 143;

    /**
     * The exit states of containers whose main process was an interactive shell, until their pods' statuses report
     * them.
     */
    private final Map<String, Exited> shellExitsByContainerId = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Exited> eldest) {
            return size() > MAX_CACHED_SHELL_EXITS;
        }
    };

    @Override
    public PodAccess podAccess(ClusterView cluster) {
        return new SimulatedPodAccess(cluster, (instance, code) -> {
            synchronized (shellExitsByContainerId) {
                shellExitsByContainerId.put(instance.id(), Exited.of(code, cluster.now()));
            }
        });
    }

    @Override
    public String version() {
        return Simulation.SCHEME + "1.0.0";
    }

    @Override
    public StartResult start(Pod pod, Container container, int attempt, Instant now) {
        if (!IMAGE_PATTERN.matcher(container.getImage()).matches()) {
            return new StartFailed(
                    "InvalidImageName",
                    "Failed to apply default image tag \"%s\": couldn't parse image name \"%s\": invalid reference format"
                            .formatted(container.getImage(), container.getImage()));
        }
        String registry = container.getImage().split("/", 2)[0].split(":", 2)[0];
        if (registry.endsWith(INVALID_TLD)) {
            return new StartFailed(
                    "ErrImagePull",
                    "failed to pull and unpack image \"%s\": failed to resolve reference: lookup %s: no such host"
                            .formatted(container.getImage(), registry));
        }
        try {
            Instant start = podStartTime(pod)
                    .orElse(now)
                    .plus(ContainerBehavior.of(pod, container).startAfter());
            return start.isAfter(now)
                    ? new StartPending(start)
                    : new Started(containerId(pod, container, attempt, now), container.getImage(), now);
        } catch (ContainerBehavior.InvalidAnnotationException e) {
            return new StartFailed("CreateContainerConfigError", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the container's behavior. An annotation that becomes invalid while the container is running does not
     * affect it.
     */
    static ContainerBehavior behaviorOrDefault(Pod pod, Container container) {
        try {
            return ContainerBehavior.of(pod, container);
        } catch (ContainerBehavior.InvalidAnnotationException e) {
            return ContainerBehavior.RUNS_FOREVER;
        }
    }

    private static String containerId(Pod pod, Container container, int attempt, Instant start) {
        String instance = pod.getMetadata().getUid() + "/" + container.getName() + "/" + attempt + "/" + start;
        return Simulation.SCHEME + UUID.nameUUIDFromBytes(instance.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<Instant> podStartTime(Pod pod) {
        return pod.getStatus() == null
                ? Optional.empty()
                : Optional.ofNullable(pod.getStatus().getStartTime()).map(Instant::parse);
    }

    @Override
    public RuntimeState inspect(Pod pod, Container container, ContainerStatus reported, Instant now) {
        synchronized (shellExitsByContainerId) {
            Exited exited = shellExitsByContainerId.get(reported.getContainerID());
            if (exited != null) {
                return exited;
            }
        }
        if (reported.getImage() != null && !reported.getImage().equals(container.getImage())) {
            return Exited.of(SIGTERM_EXIT_CODE, now);
        }
        ContainerBehavior behavior = behaviorOrDefault(pod, container);
        Instant start = Instant.parse(reported.getState().getRunning().getStartedAt());
        Optional<Instant> end = behavior.runFor().map(start::plus);
        ProbeTimeline probeTimeline = ProbeTimeline.of(container, behavior, start);
        Optional<ProbeTimeline.Failure> failure = probeTimeline
                .findFatalFailure()
                .filter(failed -> end.isEmpty() || failed.time().isBefore(end.get()));
        if (failure.isEmpty() && end.isPresent() && !end.get().isAfter(now)) {
            return behavior.exitedState(end.get());
        }
        if (failure.isPresent() && !failure.get().time().isAfter(now)) {
            ProbeTimeline.Failure failed = failure.get();
            boolean listens = !failed.time().isBefore(probeTimeline.succeedsFrom());
            return new Unhealthy(
                    failed.probeType(),
                    failed.probe(),
                    ProbeTimeline.failureThreshold(failed.probe()),
                    ProbeMessages.failureMessage(pod, container, failed.probe(), listens),
                    failed.time());
        }
        boolean ready = !probeTimeline.readyAt().isAfter(now)
                && probeTimeline.unreadyAt().isAfter(now);
        Optional<Instant> change = Stream.of(
                        Stream.of(probeTimeline.startedAt(), probeTimeline.readyAt(), probeTimeline.unreadyAt()),
                        end.stream(),
                        failure.map(ProbeTimeline.Failure::time).stream())
                .flatMap(times -> times)
                .filter(time -> time.isAfter(now) && time.isBefore(Instant.MAX))
                .min(Comparator.naturalOrder());
        return new Running(
                !probeTimeline.startedAt().isAfter(now),
                ready,
                ready ? Optional.empty() : readinessFailureMessage(pod, container, probeTimeline, now),
                change);
    }

    private static Optional<String> readinessFailureMessage(
            Pod pod, Container container, ProbeTimeline probeTimeline, Instant now) {
        boolean listens = !probeTimeline.succeedsFrom().isAfter(now);
        return container.getReadinessProbe() != null && (listens || probeTimeline.failsReadinessInitially())
                ? Optional.of(ProbeMessages.failureMessage(pod, container, container.getReadinessProbe(), listens))
                : Optional.empty();
    }

    @Override
    public Exited stop(Pod pod, Container container, Instant requestedAt, Instant deadline) {
        Instant end = requestedAt.plus(behaviorOrDefault(pod, container).stopAfter());
        return end.isAfter(deadline) ? new Exited(137, "Error", deadline) : Exited.of(0, end);
    }
}

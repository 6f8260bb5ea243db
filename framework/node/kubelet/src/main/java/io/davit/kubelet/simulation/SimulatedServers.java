package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.simulation.shell.Shell;
import io.davit.kubelet.simulation.shell.ShellEnvironment.HttpResult;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.net.ConnectException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP servers of simulated containers. They respond with the pod's {@code simulated.davit.io/page} annotation, or
 * else with a line that identifies the container. They listen on the container's ports and those of its probes, or on
 * all ports if it declares none.
 */
final class SimulatedServers {

    private static final String RESPONSE_BODY_ANNOTATION = "page";
    private static final int MAX_ACCESS_LOG_ENTRIES = 1_000;

    private final ClusterView clusterView;

    /** The most recent requests by container, for the access log. */
    private final Map<String, Deque<SimulatedLog.Line>> accessLogsByContainerId = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Deque<SimulatedLog.Line>> eldest) {
            return size() > MAX_ACCESS_LOG_ENTRIES;
        }
    };

    SimulatedServers(ClusterView clusterView) {
        this.clusterView = clusterView;
    }

    /** Returns the container that listens on a port. */
    Container requireListeningContainer(Pod pod, int port) throws ConnectException {
        return pod.getSpec().getContainers().stream()
                .filter(each -> listensOn(each, port))
                .filter(each -> isServing(pod, each))
                .findFirst()
                .orElseThrow(() -> new ConnectException("Connection refused"));
    }

    HttpResult httpGet(Pod pod, int port, String path) throws ConnectException {
        Container container = requireListeningContainer(pod, port);
        if (isUnhealthy(pod, container)) {
            return new HttpResult(503, "Service Unavailable\n");
        }
        String page = ContainerBehavior.findAnnotation(pod, container, RESPONSE_BODY_ANNOTATION)
                .map(text -> text.endsWith("\n") ? text : text + "\n")
                .orElseGet(() -> "%s in pod %s serves %s%n"
                        .formatted(container.getImage(), pod.getMetadata().getName(), path));
        PodContainers.findStatus(pod, container.getName())
                .ifPresent(status -> appendAccessLog(status.getContainerID(), "GET " + path + " 200"));
        return new HttpResult(200, page);
    }

    /** Returns whether the container is running and its readiness delay has passed. */
    private boolean isServing(Pod pod, Container container) {
        return probeTimeline(pod, container)
                .filter(probeTimeline -> !probeTimeline.succeedsFrom().isAfter(clusterView.now()))
                .isPresent();
    }

    private boolean isUnhealthy(Pod pod, Container container) {
        return probeTimeline(pod, container)
                .filter(probeTimeline -> !probeTimeline.failsFrom().isAfter(clusterView.now()))
                .isPresent();
    }

    private static Optional<ProbeTimeline> probeTimeline(Pod pod, Container container) {
        return PodContainers.findStatus(pod, container.getName())
                .map(ContainerStatus::getState)
                .map(ContainerState::getRunning)
                .map(running -> ProbeTimeline.of(
                        container,
                        SimulatedRuntime.behaviorOrDefault(pod, container),
                        Instant.parse(running.getStartedAt())));
    }

    private static boolean listensOn(Container container, int port) {
        Set<Integer> ports = new HashSet<>();
        container.getPorts().forEach(each -> ports.add(each.getContainerPort()));
        Stream.of(container.getStartupProbe(), container.getReadinessProbe(), container.getLivenessProbe())
                .flatMap(probe -> probePort(probe).stream())
                .forEach(ports::add);
        return ports.isEmpty() ? !Shell.supports(MainProcess.resolveCommand(container)) : ports.contains(port);
    }

    private static Optional<Integer> probePort(@Nullable Probe probe) {
        IntOrString port = probe == null
                ? null
                : probe.getHttpGet() != null
                        ? probe.getHttpGet().getPort()
                        : probe.getTcpSocket() == null
                                ? null
                                : probe.getTcpSocket().getPort();
        return Optional.ofNullable(port).map(IntOrString::getIntVal);
    }

    private synchronized void appendAccessLog(String container, String line) {
        Deque<SimulatedLog.Line> lines = accessLogsByContainerId.computeIfAbsent(container, any -> new ArrayDeque<>());
        lines.add(new SimulatedLog.Line(clusterView.now(), line));
        if (lines.size() > MAX_ACCESS_LOG_ENTRIES) {
            lines.remove();
        }
    }

    /** Returns the requests after {@code from}, up to {@code to}. */
    synchronized List<SimulatedLog.Line> accessLogBetween(String container, Instant from, Instant to) {
        return accessLogsByContainerId.getOrDefault(container, new ArrayDeque<>()).stream()
                .filter(line -> line.time().isAfter(from) && !line.time().isAfter(to))
                .toList();
    }
}

package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.ExecStreams.TerminalSize;
import io.davit.kubelet.access.LogConsumer;
import io.davit.kubelet.access.PodAccess;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.configuration.ContainerEnvironment;
import io.davit.kubelet.simulation.http.HttpConnectionHandler;
import io.davit.kubelet.simulation.shell.ContainerFileSystem;
import io.davit.kubelet.simulation.shell.Shell;
import io.davit.kubelet.simulation.shell.ShellEnvironment;
import io.davit.network.EndpointSelector;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Provides logs, exec, attach and port forwarding for simulated containers, based on their pods' specs and annotations.
 */
final class SimulatedPodAccess implements PodAccess {

    /** The time span of a long log that is held in memory at once. */
    private static final Duration LOG_BATCH_DURATION = Duration.ofHours(1);

    private final ClusterView clusterView;
    private final ObjIntConsumer<ContainerInstance> onExit;
    private final PodFiles podFiles;
    private final SimulatedServers servers;
    private final EndpointSelector endpointSelector = new EndpointSelector();

    /**
     * @param onExit receives the exit code of a container's main process
     */
    SimulatedPodAccess(ClusterView clusterView, ObjIntConsumer<ContainerInstance> onExit) {
        this.clusterView = clusterView;
        this.onExit = onExit;
        this.podFiles = new PodFiles(clusterView);
        this.servers = new SimulatedServers(clusterView);
    }

    @Override
    public void streamLogs(ContainerInstance instance, LogConsumer lines) throws IOException, InterruptedException {
        List<String> command = MainProcess.resolveCommand(instance.container());
        if (SimulatedLog.hasCustomLog(instance)
                || MainProcess.isInteractive(instance.container())
                || !Shell.supports(command)) {
            writeSimulatedLog(instance, lines);
        } else {
            replayCommand(instance, command, lines);
        }
    }

    private void writeSimulatedLog(ContainerInstance instance, LogConsumer lines)
            throws IOException, InterruptedException {
        SimulatedLog simulatedLog = SimulatedLog.of(instance);
        Instant before = instance.startedAt().minusNanos(1);
        Instant writtenUntil = lines.since().isAfter(before) ? lines.since().minusNanos(1) : before;
        for (Optional<Instant> until = lines.awaitNextEndTime(); until.isPresent(); until = lines.awaitNextEndTime()) {
            while (writtenUntil.isBefore(until.get())) {
                Instant from = writtenUntil;
                Instant to = from.plus(LOG_BATCH_DURATION).isBefore(until.get())
                        ? from.plus(LOG_BATCH_DURATION)
                        : until.get();
                List<SimulatedLog.Line> next = Stream.concat(
                                simulatedLog.linesBetween(from, to).stream(),
                                servers.accessLogBetween(instance.id(), from, to).stream())
                        .sorted(SimulatedLog.BY_TIME)
                        .toList();
                for (SimulatedLog.Line line : next) {
                    lines.writeLine(line.time(), line.text());
                }
                writtenUntil = to;
            }
        }
    }

    private void replayCommand(ContainerInstance instance, List<String> command, LogConsumer lines)
            throws IOException, InterruptedException {
        CommandReplay replay = new CommandReplay(newSimulatedNetwork(instance), lines, instance.startedAt());
        try {
            replay.advanceTo(instance.startedAt());
            ExecStreams streams =
                    new ExecStreams(InputStream.nullInputStream(), replay, replay, false, () -> TerminalSize.DEFAULT);
            podFiles.withTransientFiles(
                    instance,
                    fileSystem ->
                            newShell(instance, fileSystem, replay, streams).exec(command));
            replay.close();
            replay.advanceTo(Instant.MAX);
        } catch (CommandReplay.ReplayStoppedException e) {
            // The rest is in the future, or after the container has terminated.
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @Override
    public ResourceUsage resourceUsage() {
        return new SimulatedUsage(clusterView.pods());
    }

    private Shell newShell(
            ContainerInstance instance,
            ContainerFileSystem fileSystem,
            ShellEnvironment shellEnvironment,
            ExecStreams streams) {
        Map<String, String> environment = environmentVariables(instance.pod(), instance.container());
        String directory = Objects.requireNonNullElse(instance.container().getWorkingDir(), "/");
        return new Shell(environment, directory, fileSystem, shellEnvironment, streams);
    }

    @Override
    public int exec(ContainerInstance instance, List<String> command, ExecStreams streams)
            throws IOException, InterruptedException {
        return newShell(instance, podFiles.openFileSystem(instance), newSimulatedNetwork(instance), streams)
                .exec(command);
    }

    private SimulatedNetwork newSimulatedNetwork(ContainerInstance instance) {
        return new SimulatedNetwork(clusterView, servers, endpointSelector, instance.pod());
    }

    @Override
    public void attach(ContainerInstance instance, ExecStreams streams, LogConsumer outputConsumer)
            throws IOException, InterruptedException {
        List<String> command = MainProcess.resolveCommand(instance.container());
        if (!MainProcess.isInteractive(instance.container()) || !Shell.supports(command)) {
            streamLogs(instance, outputConsumer);
            return;
        }
        int code = 0;
        boolean finished = Boolean.TRUE.equals(instance.container().getStdinOnce());
        try {
            code = exec(instance, command, streams);
            finished = true;
        } finally {
            if (finished) {
                onExit.accept(instance, code);
                clusterView.requeue(instance.pod());
            }
        }
    }

    @Override
    public void portForward(Pod pod, int port, InputStream in, OutputStream out) throws IOException {
        try {
            servers.requireListeningContainer(pod, port);
        } catch (ConnectException e) {
            throw new ConnectException(
                    "failed to connect to localhost:%d inside pod: dial tcp4 127.0.0.1:%d: connect: connection refused"
                            .formatted(port, port));
        }
        HttpConnectionHandler.serve(in, out, path -> servers.httpGet(pod, port, path));
    }

    /** Returns the environment: the image's variables, then the container's. */
    private Map<String, String> environmentVariables(Pod pod, Container container) {
        ClusterClient api = clusterView.apiForNode(pod.getSpec().getNodeName());
        List<Service> services = new ArrayList<>();
        api.get(Service.class, "default", "kubernetes").ifPresent(services::add);
        api.list(Service.class, pod.getMetadata().getNamespace()).forEach(services::add);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        all.put("HOSTNAME", PodFiles.hostname(pod));
        if (Boolean.TRUE.equals(container.getTty())) {
            all.put("TERM", "xterm");
        }
        all.putAll(
                ContainerEnvironment.of(api, pod, container, services, Map.of()).variables());
        all.putIfAbsent("HOME", "/root");
        return all;
    }
}

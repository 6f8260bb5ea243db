package io.davit.node.simulation;

import io.davit.network.Sessions;
import io.davit.node.access.ContainerRun;
import io.davit.node.access.LogLines;
import io.davit.node.access.PodAccess;
import io.davit.node.access.Streams;
import io.davit.node.access.Streams.Size;
import io.davit.node.access.Surroundings;
import io.davit.node.access.Usage;
import io.davit.node.configuration.Environment;
import io.davit.node.simulation.http.HttpPort;
import io.davit.node.simulation.shell.Files;
import io.davit.node.simulation.shell.Host;
import io.davit.node.simulation.shell.Shell;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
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
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Provides logs, exec, attach and port forwarding for simulated containers, based on their pods' specs and annotations.
 */
final class SimulatedAccess implements PodAccess {

    /** The time span of a long log that is held in memory at once. */
    private static final Duration AT_ONCE = Duration.ofHours(1);

    private final Surroundings around;
    private final ObjIntConsumer<ContainerRun> ended;
    private final PodFiles files;
    private final Servers servers;
    private final Sessions sessions = new Sessions();

    /**
     * @param ended receives the exit code of a container's main process
     */
    SimulatedAccess(Surroundings around, ObjIntConsumer<ContainerRun> ended) {
        this.around = around;
        this.ended = ended;
        this.files = new PodFiles(around);
        this.servers = new Servers(around);
    }

    @Override
    public void logs(ContainerRun run, LogLines lines) throws IOException, InterruptedException {
        List<String> command = MainProcess.of(run.container());
        if (Journal.isWritten(run) || MainProcess.isInteractive(run.container()) || !Shell.knows(command)) {
            tell(run, lines);
        } else {
            replay(run, command, lines);
        }
    }

    private void tell(ContainerRun run, LogLines lines) throws IOException, InterruptedException {
        Journal journal = Journal.of(run);
        Instant before = run.started().minusNanos(1);
        Instant told = lines.since().isAfter(before) ? lines.since().minusNanos(1) : before;
        for (Optional<Instant> until = lines.next(); until.isPresent(); until = lines.next()) {
            while (told.isBefore(until.get())) {
                Instant from = told;
                Instant to = from.plus(AT_ONCE).isBefore(until.get()) ? from.plus(AT_ONCE) : until.get();
                List<Journal.Line> next = Stream.concat(
                                journal.between(from, to).stream(), servers.visits(run.id(), from, to).stream())
                        .sorted(Journal.BY_TIME)
                        .toList();
                for (Journal.Line line : next) {
                    lines.line(line.time(), line.text());
                }
                told = to;
            }
        }
    }

    private void replay(ContainerRun run, List<String> command, LogLines lines)
            throws IOException, InterruptedException {
        Replay replay = new Replay(network(run), lines, run.started());
        try {
            replay.reach(run.started());
            Streams streams = new Streams(InputStream.nullInputStream(), replay, replay, false, () -> Size.USUAL);
            files.forOnce(run, found -> shell(run, found, replay, streams).exec(command));
            replay.close();
            replay.reach(Instant.MAX);
        } catch (Replay.Enough e) {
            // The rest is in the future, or after the container has terminated.
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @Override
    public Usage usage() {
        return new Load(around.pods());
    }

    private Shell shell(ContainerRun run, Files found, Host host, Streams streams) {
        Map<String, String> environment = variables(run.pod(), run.container());
        String directory = Objects.requireNonNullElse(run.container().getWorkingDir(), "/");
        return new Shell(environment, directory, found, host, streams);
    }

    @Override
    public int exec(ContainerRun run, List<String> command, Streams streams) throws IOException, InterruptedException {
        return shell(run, files.of(run), network(run), streams).exec(command);
    }

    private Neighbourhood network(ContainerRun run) {
        return new Neighbourhood(around, servers, sessions, run.pod());
    }

    @Override
    public void attach(ContainerRun run, Streams streams, LogLines printed) throws IOException, InterruptedException {
        List<String> command = MainProcess.of(run.container());
        if (!MainProcess.isInteractive(run.container()) || !Shell.knows(command)) {
            logs(run, printed);
            return;
        }
        int code = 0;
        boolean over = Boolean.TRUE.equals(run.container().getStdinOnce());
        try {
            code = exec(run, command, streams);
            over = true;
        } finally {
            if (over) {
                ended.accept(run, code);
                around.changed(run.pod());
            }
        }
    }

    @Override
    public void forward(Pod pod, int port, InputStream in, OutputStream out) throws IOException {
        try {
            servers.connect(pod, port);
        } catch (ConnectException e) {
            throw new ConnectException(
                    "failed to connect to localhost:%d inside pod: dial tcp4 127.0.0.1:%d: connect: connection refused"
                            .formatted(port, port));
        }
        HttpPort.serve(in, out, path -> servers.get(pod, port, path));
    }

    /** Returns the environment: the image's variables, then the container's. */
    private Map<String, String> variables(Pod pod, Container container) {
        ApiClient api = around.api(pod.getSpec().getNodeName());
        List<Service> services = new ArrayList<>();
        api.get(Kind.of(Service.class), "default", "kubernetes").ifPresent(services::add);
        api.list(Kind.of(Service.class), Set.of(pod.getMetadata().getNamespace()))
                .forEach(services::add);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        all.put("HOSTNAME", PodFiles.hostname(pod));
        if (Boolean.TRUE.equals(container.getTty())) {
            all.put("TERM", "xterm");
        }
        all.putAll(Environment.of(api, pod, container, services, Map.of()).variables());
        all.putIfAbsent("HOME", "/root");
        return all;
    }
}

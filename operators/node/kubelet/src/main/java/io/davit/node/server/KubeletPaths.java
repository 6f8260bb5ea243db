package io.davit.node.server;

import io.davit.node.access.ContainerRun;
import io.davit.node.access.PodAccess;
import io.davit.node.access.Surroundings;
import io.fabric8.kubernetes.api.model.Pod;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Serves the kubelet API. */
public final class KubeletPaths {

    private static final LogOptions FROM_NOW_ON =
            new LogOptions(true, false, false, OptionalLong.of(0), OptionalLong.empty(), OptionalLong.empty(), "");

    private final Surroundings around;
    private final PodAccess access;

    private final Function<Exchange, String> nodes;

    /** Creates a handler for several nodes that share a port. */
    public KubeletPaths(Surroundings around, PodAccess access) {
        this(around, access, KubeletPaths::node);
    }

    /** Creates a handler for one node. */
    public KubeletPaths(Surroundings around, PodAccess access, String node) {
        this(around, access, any -> node);
    }

    private KubeletPaths(Surroundings around, PodAccess access, Function<Exchange, String> nodes) {
        this.nodes = nodes;
        this.around = around;
        this.access = access;
    }

    void answer(Exchange request) throws IOException, InterruptedException {
        if (request.path().equals("/healthz")) {
            request.text(200, "ok");
            return;
        }
        String node = nodes.apply(request);
        Callers.check(request, node, around.api(node));
        List<String> path = request.segments();
        switch (path.isEmpty() ? "" : path.getFirst()) {
            case "containerLogs" -> logs(request, pod(path), part(path, 3));
            case "exec" -> exec(request, Runs.running(pod(path), part(path, 3)));
            case "attach" -> attach(request, Runs.running(pod(path), part(path, 3)));
            case "portForward" -> new Forwarding(access, runningPod(path)).serve(request);
            case "stats" -> request.answer(200, "application/json", Summary.of(node, around, access.usage()));
            default -> throw missing();
        }
    }

    /** Returns the target node. The nodes share a port, so the requested host name identifies it. */
    private static String node(Exchange request) {
        return request.header(HttpHeaderNames.HOST).split("[.:]", 2)[0];
    }

    private static Refusal missing() {
        return Refusal.notFound("404 page not found");
    }

    private static String part(List<String> path, int index) {
        if (index >= path.size()) {
            throw missing();
        }
        return path.get(index);
    }

    private Pod pod(List<String> path) {
        String name = part(path, 2);
        return around.pod(part(path, 1), name).orElseThrow(() -> Refusal.notFound("pod \"" + name + "\" not found"));
    }

    private Pod runningPod(List<String> path) {
        Pod pod = pod(path);
        if (pod.getStatus() == null || !"Running".equals(pod.getStatus().getPhase())) {
            throw Refusal.internal("pod not running (\"" + pod.getMetadata().getName() + "_"
                    + pod.getMetadata().getNamespace() + "\")");
        }
        return pod;
    }

    private void logs(Exchange request, Pod pod, String container) throws IOException, InterruptedException {
        LogOptions options = LogOptions.of(request);
        ContainerRun run = Runs.printed(pod, container, options.previous());
        try (OutputStream body = request.stream()) {
            access.logs(run, lines(options, run, body));
        } catch (LogWriter.Enough e) {
            // the body is complete
        }
    }

    private LogWriter lines(LogOptions options, ContainerRun run, OutputStream to) {
        return new LogWriter(options, () -> now(run), around::now, to);
    }

    private void exec(Exchange request, ContainerRun run) throws IOException, InterruptedException {
        List<String> command = request.parameters("command");
        if (command.isEmpty()) {
            throw Refusal.badRequest("you must specify a command for the container");
        }
        Processes.join(request, streams -> access.exec(run, command, streams));
    }

    private void attach(Exchange request, ContainerRun run) throws IOException, InterruptedException {
        Processes.join(request, streams -> {
            access.attach(run, streams, lines(FROM_NOW_ON, run, streams.out()));
            return 0;
        });
    }

    /** Returns the current state of the container instance, which counts as terminated if its pod is deleted. */
    private ContainerRun now(ContainerRun run) {
        return run.ended().isPresent()
                ? run
                : around.pod(
                                run.pod().getMetadata().getNamespace(),
                                run.pod().getMetadata().getName())
                        .flatMap(pod -> Runs.again(pod, run))
                        .orElseGet(() -> new ContainerRun(
                                run.pod(), run.container(), run.id(), run.started(), Optional.of(around.now())));
    }
}

package io.davit.kubelet.server;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.PodAccess;
import io.fabric8.kubernetes.api.model.Pod;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Serves the kubelet API. */
public final class KubeletApi {

    private static final LogOptions FOLLOW_NEW_LINES =
            new LogOptions(true, false, false, OptionalLong.of(0), OptionalLong.empty(), OptionalLong.empty(), "");

    private final ClusterView cluster;
    private final PodAccess access;

    private final Function<KubeletExchange, String> nodeResolver;

    /** Creates a handler for several nodes that share a port. */
    public KubeletApi(ClusterView cluster, PodAccess access) {
        this(cluster, access, KubeletApi::nodeName);
    }

    /** Creates a handler for one node. */
    public KubeletApi(ClusterView cluster, PodAccess access, String node) {
        this(cluster, access, any -> node);
    }

    private KubeletApi(ClusterView cluster, PodAccess access, Function<KubeletExchange, String> nodeResolver) {
        this.nodeResolver = nodeResolver;
        this.cluster = cluster;
        this.access = access;
    }

    void handle(KubeletExchange request) throws IOException, InterruptedException {
        if (request.path().equals("/healthz")) {
            request.respondText(200, "ok");
            return;
        }
        String node = nodeResolver.apply(request);
        KubeletAuth.checkAccess(request, node, cluster.api(node));
        List<String> path = request.segments();
        switch (path.isEmpty() ? "" : path.getFirst()) {
            case "containerLogs" -> serveLogs(request, pod(path), segment(path, 3));
            case "exec" -> exec(request, ContainerLookup.runningInstance(pod(path), segment(path, 3)));
            case "attach" -> attach(request, ContainerLookup.runningInstance(pod(path), segment(path, 3)));
            case "portForward" -> new PortForwarder(access, runningPod(path)).serve(request);
            case "stats" ->
                request.respond(
                        200,
                        "application/json",
                        StatsSummary.build(node, cluster, access.usage()).toString());
            case "metrics" -> {
                if (!segment(path, 1).equals("resource")) {
                    throw notFound();
                }
                request.respond(
                        200,
                        ResourceMetrics.CONTENT_TYPE,
                        ResourceMetrics.render(StatsSummary.build(node, cluster, access.usage())));
            }
            default -> throw notFound();
        }
    }

    /** Returns the target node. The nodes share a port, so the requested host name identifies it. */
    private static String nodeName(KubeletExchange request) {
        return request.header(HttpHeaderNames.HOST).split("[.:]", 2)[0];
    }

    private static HttpStatusException notFound() {
        return HttpStatusException.notFound("404 page not found");
    }

    private static String segment(List<String> path, int index) {
        if (index >= path.size()) {
            throw notFound();
        }
        return path.get(index);
    }

    private Pod pod(List<String> path) {
        String name = segment(path, 2);
        return cluster.pod(segment(path, 1), name)
                .orElseThrow(() -> HttpStatusException.notFound("pod \"" + name + "\" not found"));
    }

    private Pod runningPod(List<String> path) {
        Pod pod = pod(path);
        if (pod.getStatus() == null || !"Running".equals(pod.getStatus().getPhase())) {
            throw HttpStatusException.internal("pod not running (\""
                    + pod.getMetadata().getName() + "_" + pod.getMetadata().getNamespace() + "\")");
        }
        return pod;
    }

    private void serveLogs(KubeletExchange request, Pod pod, String container)
            throws IOException, InterruptedException {
        LogOptions options = LogOptions.of(request);
        ContainerInstance run = ContainerLookup.instanceForLogs(pod, container, options.previous());
        try (OutputStream body = request.startChunkedResponse()) {
            access.streamLogs(run, logWriter(options, run, body));
        } catch (LogWriter.LimitReached e) {
            // the body is complete
        }
    }

    private LogWriter logWriter(LogOptions options, ContainerInstance instance, OutputStream to) {
        return new LogWriter(options, () -> currentInstance(instance), cluster::now, to);
    }

    private void exec(KubeletExchange request, ContainerInstance instance) throws IOException, InterruptedException {
        List<String> command = request.parameters("command");
        if (command.isEmpty()) {
            throw HttpStatusException.badRequest("you must specify a command for the container");
        }
        RemoteCommandHandler.serve(request, streams -> access.exec(instance, command, streams));
    }

    private void attach(KubeletExchange request, ContainerInstance instance) throws IOException, InterruptedException {
        RemoteCommandHandler.serve(request, streams -> {
            access.attach(instance, streams, logWriter(FOLLOW_NEW_LINES, instance, streams.out()));
            return 0;
        });
    }

    /** Returns the current state of the container instance, which counts as terminated if its pod is deleted. */
    private ContainerInstance currentInstance(ContainerInstance instance) {
        return instance.finishedAt().isPresent()
                ? instance
                : cluster.pod(
                                instance.pod().getMetadata().getNamespace(),
                                instance.pod().getMetadata().getName())
                        .flatMap(pod -> ContainerLookup.refresh(pod, instance))
                        .orElseGet(() -> new ContainerInstance(
                                instance.pod(),
                                instance.container(),
                                instance.id(),
                                instance.startedAt(),
                                Optional.of(cluster.now())));
    }
}

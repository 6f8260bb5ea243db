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

    private final ClusterView clusterView;
    private final PodAccess podAccess;

    private final Function<KubeletExchange, String> nodeResolver;

    /** Creates a handler for several nodes that share a port. */
    public KubeletApi(ClusterView clusterView, PodAccess podAccess) {
        this(clusterView, podAccess, KubeletApi::nodeNameFromHostHeader);
    }

    /** Creates a handler for one node. */
    public KubeletApi(ClusterView clusterView, PodAccess podAccess, String node) {
        this(clusterView, podAccess, any -> node);
    }

    private KubeletApi(ClusterView clusterView, PodAccess podAccess, Function<KubeletExchange, String> nodeResolver) {
        this.nodeResolver = nodeResolver;
        this.clusterView = clusterView;
        this.podAccess = podAccess;
    }

    void handle(KubeletExchange exchange) throws IOException, InterruptedException {
        if (exchange.path().equals("/healthz")) {
            exchange.respondText(200, "ok");
            return;
        }
        String node = nodeResolver.apply(exchange);
        KubeletAuth.checkAccess(exchange, node, clusterView.apiForNode(node));
        List<String> path = exchange.pathSegments();
        switch (path.isEmpty() ? "" : path.getFirst()) {
            case "containerLogs" -> serveLogs(exchange, requirePod(path), requireSegment(path, 3));
            case "exec" ->
                serveExec(exchange, ContainerLookup.requireRunningInstance(requirePod(path), requireSegment(path, 3)));
            case "attach" ->
                serveAttach(
                        exchange, ContainerLookup.requireRunningInstance(requirePod(path), requireSegment(path, 3)));
            case "portForward" -> new PortForwarder(podAccess, requireRunningPod(path)).serve(exchange);
            case "stats" ->
                exchange.respond(
                        200,
                        "application/json",
                        StatsSummary.build(node, clusterView, podAccess.resourceUsage())
                                .toString());
            case "metrics" -> {
                if (!requireSegment(path, 1).equals("resource")) {
                    throw notFound();
                }
                exchange.respond(
                        200,
                        ResourceMetrics.CONTENT_TYPE,
                        ResourceMetrics.render(StatsSummary.build(node, clusterView, podAccess.resourceUsage())));
            }
            default -> throw notFound();
        }
    }

    /** Returns the target node. The nodes share a port, so the requested host name identifies it. */
    private static String nodeNameFromHostHeader(KubeletExchange exchange) {
        return exchange.header(HttpHeaderNames.HOST).split("[.:]", 2)[0];
    }

    private static HttpStatusException notFound() {
        return HttpStatusException.notFound("404 page not found");
    }

    private static String requireSegment(List<String> path, int index) {
        if (index >= path.size()) {
            throw notFound();
        }
        return path.get(index);
    }

    private Pod requirePod(List<String> path) {
        String name = requireSegment(path, 2);
        return clusterView
                .findLocalPod(requireSegment(path, 1), name)
                .orElseThrow(() -> HttpStatusException.notFound("pod \"" + name + "\" not found"));
    }

    private Pod requireRunningPod(List<String> path) {
        Pod pod = requirePod(path);
        if (pod.getStatus() == null || !"Running".equals(pod.getStatus().getPhase())) {
            throw HttpStatusException.internal("pod not running (\""
                    + pod.getMetadata().getName() + "_" + pod.getMetadata().getNamespace() + "\")");
        }
        return pod;
    }

    private void serveLogs(KubeletExchange exchange, Pod pod, String container)
            throws IOException, InterruptedException {
        LogOptions options = LogOptions.fromQuery(exchange);
        ContainerInstance instance = ContainerLookup.resolveInstanceForLogs(pod, container, options.previous());
        try (OutputStream body = exchange.startChunkedResponse()) {
            podAccess.streamLogs(instance, newLogWriter(options, instance, body));
        } catch (LogWriter.LimitReachedException e) {
            // the body is complete
        }
    }

    private LogWriter newLogWriter(LogOptions options, ContainerInstance instance, OutputStream to) {
        return new LogWriter(options, () -> currentInstance(instance), clusterView::now, to);
    }

    private void serveExec(KubeletExchange exchange, ContainerInstance instance)
            throws IOException, InterruptedException {
        List<String> command = exchange.parameters("command");
        if (command.isEmpty()) {
            throw HttpStatusException.badRequest("you must specify a command for the container");
        }
        RemoteCommandHandler.serve(exchange, streams -> podAccess.exec(instance, command, streams));
    }

    private void serveAttach(KubeletExchange exchange, ContainerInstance instance)
            throws IOException, InterruptedException {
        RemoteCommandHandler.serve(exchange, streams -> {
            podAccess.attach(instance, streams, newLogWriter(FOLLOW_NEW_LINES, instance, streams.out()));
            return 0;
        });
    }

    /** Returns the current state of the container instance, which counts as terminated if its pod is deleted. */
    private ContainerInstance currentInstance(ContainerInstance instance) {
        return instance.finishedAt().isPresent()
                ? instance
                : clusterView
                        .findLocalPod(
                                instance.pod().getMetadata().getNamespace(),
                                instance.pod().getMetadata().getName())
                        .flatMap(pod -> ContainerLookup.findCurrentInstance(pod, instance))
                        .orElseGet(() -> new ContainerInstance(
                                instance.pod(),
                                instance.container(),
                                instance.id(),
                                instance.startedAt(),
                                Optional.of(clusterView.now())));
    }
}

package io.davit.bench.operator.autoscaling;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.model.internal.Loopback;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A stub API server with precomputed responses, so that only the HPA operator is measured. Each autoscaler has a
 * Deployment of three pods, in one of a hundred namespaces.
 */
final class StubApiServer implements AutoCloseable {

    private static final int PODS_PER_AUTOSCALER = 3;
    private static final int NAMESPACE_COUNT = 100;

    private final HttpServer server;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, AtomicLong> requestCounts = new ConcurrentHashMap<>();
    private final Map<String, byte[]> listBodiesByResource;
    private final int autoscalerCount;

    StubApiServer(int autoscalerCount) throws IOException {
        this.autoscalerCount = autoscalerCount;
        this.listBodiesByResource = Map.of(
                "horizontalpodautoscalers",
                        listJson("autoscaling/v2", "HorizontalPodAutoscalerList", 1, this::autoscalerJson),
                "pods", listJson("v1", "PodList", PODS_PER_AUTOSCALER, this::podJson));
        this.server = HttpServer.create(Loopback.ipv4(0), 0);
        server.setExecutor(executor);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the number of requests of a type: {@code list pods}, {@code get scale} or {@code put status}. */
    long requestCount(String description) {
        return requestCounts.getOrDefault(description, new AtomicLong()).get();
    }

    private byte[] listJson(String version, String kind, int itemsPerAutoscaler, IntFunction<String> item) {
        return IntStream.range(0, autoscalerCount * itemsPerAutoscaler)
                .mapToObj(item)
                .collect(Collectors.joining(
                        ",",
                        "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":["
                                .formatted(version, kind),
                        "]}"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String metadataJson(String name, int app, int number) {
        return "\"metadata\":{\"name\":\"%s\",\"namespace\":\"ns-%d\",\"uid\":\"%s\",\"resourceVersion\":\"1\",\"generation\":1,\"labels\":{\"app\":\"web-%d\"}}"
                .formatted(name, app % NAMESPACE_COUNT, name + number, app);
    }

    private String autoscalerJson(int number) {
        return """
                {"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler",%s,"spec":{"scaleTargetRef":{"apiVersion":"apps/v1",\
                "kind":"Deployment","name":"web-%d"},"minReplicas":1,"maxReplicas":10,"metrics":[{"type":"Resource","resource":{"name":"cpu",\
                "target":{"type":"Utilization","averageUtilization":80}}},{"type":"Resource","resource":{"name":"memory",\
                "target":{"type":"Utilization","averageUtilization":80}}}]}}""".formatted(metadataJson("web-" + number, number, 0), number);
    }

    private String podJson(int number) {
        return """
                {"apiVersion":"v1","kind":"Pod",%s,"spec":{"nodeName":"node1","containers":[{"name":"web","image":"web","resources":\
                {"requests":{"cpu":"100m","memory":"128Mi"}}}]},"status":{"phase":"Running","startTime":"2026-01-01T00:00:00Z",\
                "conditions":[{"type":"Ready","status":"True","lastTransitionTime":"2026-01-01T00:00:10Z"}]}}""".formatted(metadataJson(
                "web-%d-%d".formatted(number / PODS_PER_AUTOSCALER, number % PODS_PER_AUTOSCALER),
                number / PODS_PER_AUTOSCALER,
                number));
    }

    /** Returns pod metrics that differ on each call, so that every status is rewritten. */
    private byte[] metricsJson() {
        long load = 60 + 5 * (requestCount("list metrics") % 5);
        Instant now = Instant.now();
        return listJson(
                "metrics.k8s.io/v1beta1",
                "PodMetricsList",
                PODS_PER_AUTOSCALER,
                number ->
                        "{%s,\"timestamp\":\"%s\",\"window\":\"10s\",\"containers\":[{\"name\":\"web\",\"usage\":{\"cpu\":\"%dm\",\"memory\":\"100Mi\"}}]}"
                                .formatted(
                                        metadataJson(
                                                "web-%d-%d"
                                                        .formatted(
                                                                number / PODS_PER_AUTOSCALER,
                                                                number % PODS_PER_AUTOSCALER),
                                                number / PODS_PER_AUTOSCALER,
                                                number),
                                        now,
                                        load));
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        String last = path.substring(path.lastIndexOf('/') + 1);
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (query.contains("watch=true")) {
            countRequest("watch " + last);
            exchange.sendResponseHeaders(200, 0); // the watch stays open without events
            exchange.getResponseBody().flush();
            return;
        }
        boolean isMetrics = path.startsWith("/apis/metrics.k8s.io/");
        String method = exchange.getRequestMethod().toLowerCase(Locale.ROOT);
        boolean isList = method.equals("get") && (isMetrics || listBodiesByResource.containsKey(last));
        countRequest((isList ? "list " : method + " ") + (isMetrics ? "metrics" : last));
        try (exchange) {
            byte[] response = isMetrics
                    ? metricsJson()
                    : isList
                            ? listBodiesByResource.getOrDefault(last, body)
                            : method.equals("get") ? objectJson(path).getBytes(StandardCharsets.UTF_8) : body;
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
        }
    }

    private void countRequest(String description) {
        requestCounts.computeIfAbsent(description, any -> new AtomicLong()).incrementAndGet();
    }

    private static String objectJson(String path) {
        String[] parts = path.split("/");
        if (path.endsWith("/scale")) {
            String name = parts[parts.length - 2];
            return """
                    {"apiVersion":"autoscaling/v1","kind":"Scale","metadata":{"name":"%s","namespace":"%s"},"spec":{"replicas":3},\
                    "status":{"replicas":3,"selector":"app=%s"}}""".formatted(name, parts[5], name);
        }
        return path.equals("/apis/apps/v1")
                ? "{\"kind\":\"APIResourceList\",\"resources\":[{\"name\":\"deployments\",\"kind\":\"Deployment\",\"namespaced\":true}]}"
                : "{}";
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}

package io.davit.operator.runtime;

import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.PemKeyCertOptions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Serves ConfigMaps like an API server, with scripted failures. */
public final class ScriptedServer implements AutoCloseable {

    /** The names of the objects, each with its revision. */
    public final Map<String, Integer> resourceVersionByName = new ConcurrentSkipListMap<>();

    /** The queries of all watches so far. */
    public final List<String> watchQueries = new CopyOnWriteArrayList<>();

    /** When each request arrived, in {@link System#nanoTime()}. */
    public final List<Long> requestTimesNanos = new CopyOnWriteArrayList<>();

    /** The next requests get the response 429, each with one of these as its {@code Retry-After}. */
    public final Queue<String> retryAfterHeaders = new ConcurrentLinkedQueue<>();

    /** The streams of the next requests are reset, each with one of these HTTP/2 error codes. */
    public final Queue<Long> resetCodes = new ConcurrentLinkedQueue<>();

    private final List<HttpConnection> connections = new CopyOnWriteArrayList<>();
    private final List<HttpServerResponse> openWatches = new CopyOnWriteArrayList<>();
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final HttpServer server;

    /** @param maxConcurrentStreams the limit for each connection; 0 disables HTTP/2 */
    public ScriptedServer(int maxConcurrentStreams) {
        Credential credential = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC())
                .serving();
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setUseAlpn(maxConcurrentStreams > 0)
                .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(maxConcurrentStreams))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(credential.certificatePem()))
                        .setKeyValue(Buffer.buffer(credential.keyPem())));
        server = vertx.createHttpServer(options)
                .connectionHandler(connections::add)
                .requestHandler(this::respond)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    public Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + server.actualPort())
                .withTrustCerts(true)
                .build();
    }

    /** Returns the number of connections accepted so far. */
    public int connectionCount() {
        return connections.size();
    }

    private void respond(HttpServerRequest request) {
        requestTimesNanos.add(System.nanoTime());
        String delay = retryAfterHeaders.poll();
        if (!resetCodes.isEmpty()) {
            request.response().reset(resetCodes.remove());
        } else if (delay != null) {
            request.response()
                    .setStatusCode(429)
                    .putHeader("Retry-After", delay)
                    .end();
        } else if (request.path().equals("/version")) {
            request.response().end("{}");
        } else if ("true".equals(request.getParam("watch"))) {
            watchQueries.add(request.query());
            openWatches.add(request.response().setChunked(true));
            // Whitespace flushes the response headers.
            request.response().write("\n");
        } else {
            request.response()
                    .end("{\"metadata\": {\"resourceVersion\": \"%d\"}, \"items\": [%s]}"
                            .formatted(
                                    resourceVersionByName.values().stream()
                                            .mapToInt(Integer::intValue)
                                            .max()
                                            .orElse(1),
                                    resourceVersionByName.entrySet().stream()
                                            .map(each -> objectJson(each.getKey(), each.getValue()))
                                            .collect(Collectors.joining(","))));
        }
    }

    /** Sends an event to all watches. */
    public void sendWatchEvent(String type, String name, int resourceVersion) {
        writeToWatches("{\"type\": \"%s\", \"object\": %s}\n".formatted(type, objectJson(name, resourceVersion)));
    }

    /** Expires the resource versions of all watches. */
    public void expireWatches() {
        writeToWatches(
                "{\"type\": \"ERROR\", \"object\": {\"kind\": \"Status\", \"code\": 410, \"message\": \"too old\"}}\n");
    }

    /** Sends this text to all watches. */
    public void writeToWatches(String event) {
        openWatches.forEach(watch -> watch.write(event));
    }

    private static String objectJson(String name, int resourceVersion) {
        return "{\"metadata\": {\"namespace\": \"default\", \"name\": \"%s\", \"uid\": \"%s\", \"resourceVersion\": \"%d\"}}"
                .formatted(name, name, resourceVersion);
    }

    public void closeConnections() {
        openWatches.clear();
        connections.forEach(HttpConnection::close);
    }

    /** Stops reading and writing for this time. */
    public void blockEventLoop(long millis) {
        vertx.runOnContext(any -> {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}

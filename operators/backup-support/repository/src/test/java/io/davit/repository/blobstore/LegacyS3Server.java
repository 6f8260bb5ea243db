package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** A server that knows the little of S3's API that is needed, without conditional writes, and fails when it is told to. */
final class LegacyS3Server implements AutoCloseable {

    /** The answers to the next requests, such as {@code 503 SlowDown}. */
    final Queue<String> queuedFailures = new ConcurrentLinkedQueue<>();

    /** The headers of each upload. */
    final Queue<Headers> uploadHeaders = new ConcurrentLinkedQueue<>();

    final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final HttpServer server;

    LegacyS3Server() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/bucket", this::handleRequest);
        server.start();
    }

    S3Bucket bucket() {
        return S3Bucket.named("bucket")
                .withEndpoint(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
                .withCredentials("test", "test-secret");
    }

    private void handleRequest(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String failure = queuedFailures.poll();
        String name = exchange.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        if (failure != null) {
            String[] parts = failure.split(" ", 2);
            send(exchange, Integer.parseInt(parts[0]), errorResponseBody(parts[1]));
        } else if (exchange.getRequestMethod().equals("PUT")) {
            uploadHeaders.add(exchange.getRequestHeaders());
            blobStore.files.put(name, body);
            send(exchange, 200, new byte[0]);
        } else if (name.isEmpty()) {
            send(exchange, 200, listResponseBody(exchange.getRequestURI().getQuery()));
        } else if (blobStore.files.containsKey(name)) {
            send(exchange, 200, blobStore.readAllBytes(name));
        } else {
            send(exchange, 404, errorResponseBody("NoSuchKey"));
        }
    }

    private byte[] listResponseBody(String query) {
        String prefix = query.replaceFirst(".*prefix=", "").replaceFirst("&.*", "");
        StringBuilder response = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
        blobStore
                .list(prefix)
                .forEach(file -> response.append("<Contents><Key>")
                        .append(file.name())
                        .append("</Key><Size>")
                        .append(file.size())
                        .append("</Size></Contents>"));
        return response.append("</ListBucketResult>").toString().getBytes(UTF_8);
    }

    private static byte[] errorResponseBody(String code) {
        return ("<Error><Code>" + code + "</Code><Message>no</Message></Error>").getBytes(UTF_8);
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

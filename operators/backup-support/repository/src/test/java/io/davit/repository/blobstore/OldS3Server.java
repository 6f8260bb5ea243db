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
final class OldS3Server implements AutoCloseable {

    /** The answers to the next requests, such as {@code 503 SlowDown}. */
    final Queue<String> failures = new ConcurrentLinkedQueue<>();

    /** The headers of each upload. */
    final Queue<Headers> uploads = new ConcurrentLinkedQueue<>();

    final InMemoryBlobStore files = new InMemoryBlobStore();
    private final HttpServer server;

    OldS3Server() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/bucket", this::respond);
        server.start();
    }

    S3Bucket bucket() {
        return S3Bucket.withName("bucket")
                .withEndpoint(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
                .withCredentials("test", "test-secret");
    }

    private void respond(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String failure = failures.poll();
        String name = exchange.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        if (failure != null) {
            String[] parts = failure.split(" ", 2);
            send(exchange, Integer.parseInt(parts[0]), error(parts[1]));
        } else if (exchange.getRequestMethod().equals("PUT")) {
            uploads.add(exchange.getRequestHeaders());
            files.files.put(name, body);
            send(exchange, 200, new byte[0]);
        } else if (name.isEmpty()) {
            send(exchange, 200, list(exchange.getRequestURI().getQuery()));
        } else if (files.files.containsKey(name)) {
            send(exchange, 200, files.read(name));
        } else {
            send(exchange, 404, error("NoSuchKey"));
        }
    }

    private byte[] list(String query) {
        String prefix = query.replaceFirst(".*prefix=", "").replaceFirst("&.*", "");
        StringBuilder response = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
        files.list(prefix)
                .forEach(file -> response.append("<Contents><Key>")
                        .append(file.name())
                        .append("</Key><Size>")
                        .append(file.size())
                        .append("</Size></Contents>"));
        return response.append("</ListBucketResult>").toString().getBytes(UTF_8);
    }

    private static byte[] error(String code) {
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

package io.davit.apiserver.webhook;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks one other server that answers reviews: whose a token is, who may do what, which images may run. */
public final class ReviewClient implements AutoCloseable {

    private static final Duration CONNECTING = Duration.ofSeconds(10);

    /** A connection that was kept may have ended meanwhile. */
    private static final int ATTEMPTS = 2;

    private final WebhookTarget target;
    private final Duration patience;
    private final HttpClient client;

    /** @param patience how long it waits for an answer */
    public ReviewClient(WebhookTarget target, Duration patience) {
        this.target = target;
        this.patience = patience;
        this.client = HttpClient.newBuilder()
                .sslContext(target.tls())
                .connectTimeout(CONNECTING)
                .build();
    }

    /** The {@code status} of the answer, as {@link #status(ObjectNode, Duration)}. */
    public JsonNode status(ObjectNode review) {
        return status(review, patience);
    }

    /**
     * The {@code status} of the answer.
     *
     * @param most how long it waits for this one
     * @throws UncheckedIOException when there is none in time, or none that can be read; the message names the server
     */
    public JsonNode status(ObjectNode review, Duration most) {
        HttpRequest.Builder request = HttpRequest.newBuilder(target.server())
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofByteArray(Json.bytes(review)));
        if (!target.token().isEmpty()) {
            request.header("Authorization", "Bearer " + target.token());
        }
        long end = System.nanoTime() + most.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                Duration left = Duration.ofNanos(end - System.nanoTime());
                return Json.parse(BoundedCall.send(client, request.build(), left))
                        .path("status");
            } catch (ApiException e) {
                throw failure(target.server() + " answered no JSON: " + e.message(), e);
            } catch (IOException e) {
                if (attempt == ATTEMPTS || System.nanoTime() - end >= 0) {
                    throw failure(String.valueOf(e.getMessage()), e);
                }
            }
        }
    }

    private static UncheckedIOException failure(String message, Exception cause) {
        return new UncheckedIOException(message, new IOException(message, cause));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

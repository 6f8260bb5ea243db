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

/** The client of a webhook that serves token, access or image reviews. */
public final class ReviewClient implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** A pooled connection may have been closed by the peer. */
    private static final int MAX_ATTEMPTS = 2;

    private final WebhookTarget target;
    private final Duration timeout;
    private final HttpClient client;

    /**
     * @param timeout the default timeout
     */
    public ReviewClient(WebhookTarget target, Duration timeout) {
        this.target = target;
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .sslContext(target.tls())
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
    }

    /** Like {@link #fetchStatus(ObjectNode, Duration)}, with the default timeout. */
    public JsonNode fetchStatus(ObjectNode review) {
        return fetchStatus(review, timeout);
    }

    /**
     * Sends a review and returns the {@code status} of the response.
     *
     * @param max the timeout of this call
     * @throws UncheckedIOException on timeout or an invalid response; the message names the server
     */
    public JsonNode fetchStatus(ObjectNode review, Duration max) {
        HttpRequest.Builder request = HttpRequest.newBuilder(target.server())
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofByteArray(Json.bytes(review)));
        if (!target.token().isEmpty()) {
            request.header("Authorization", "Bearer " + target.token());
        }
        long end = System.nanoTime() + max.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                Duration left = Duration.ofNanos(end - System.nanoTime());
                return Json.parse(BoundedCall.send(client, request.build(), left))
                        .path("status");
            } catch (ApiException e) {
                throw failure(target.server() + " returned invalid JSON: " + e.message(), e);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS || System.nanoTime() - end >= 0) {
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

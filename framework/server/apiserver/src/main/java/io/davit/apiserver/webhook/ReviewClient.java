package io.davit.apiserver.webhook;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.x509.EmptyNameProvider;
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
        EmptyNameProvider.register();
        this.target = target;
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .sslContext(target.sslContext())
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
     * @param callTimeout the timeout of this call
     * @throws UncheckedIOException on timeout or an invalid response; the message names the server
     */
    public JsonNode fetchStatus(ObjectNode review, Duration callTimeout) {
        HttpRequest.Builder request = HttpRequest.newBuilder(target.server())
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofByteArray(Json.bytes(review)));
        if (!target.token().isEmpty()) {
            request.header("Authorization", "Bearer " + target.token());
        }
        long deadlineNanos = System.nanoTime() + callTimeout.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                Duration remaining = Duration.ofNanos(deadlineNanos - System.nanoTime());
                return Json.parse(BoundedHttpCall.send(client, request.build(), remaining))
                        .path("status");
            } catch (ApiException e) {
                throw createFailure(target.server() + " returned invalid JSON: " + e.message(), e);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS || System.nanoTime() - deadlineNanos >= 0) {
                    throw createFailure(String.valueOf(e.getMessage()), e);
                }
            }
        }
    }

    private static UncheckedIOException createFailure(String message, Exception cause) {
        return new UncheckedIOException(message, new IOException(message, cause));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

package io.davit.apiserver.webhook;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The client of a webhook that serves token, access or image reviews. */
public final class ReviewClient implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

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
        // A pooled connection may have been closed by the peer.
        RetryPolicy onceMore = RetryPolicy.builder()
                .maxRetries(1)
                .delay(Duration.ZERO)
                .predicate(e -> e instanceof IOException && System.nanoTime() - deadlineNanos < 0)
                .build();
        try {
            return Json.parse(new RetryTemplate(onceMore)
                            .execute(() -> BoundedHttpCall.send(
                                    client, request.build(), Duration.ofNanos(deadlineNanos - System.nanoTime()))))
                    .path("status");
        } catch (ApiException e) {
            throw createFailure(target.server() + " returned invalid JSON: " + e.message(), e);
        } catch (RetryException e) {
            throw createFailure(String.valueOf(e.getCause().getMessage()), e.getCause());
        }
    }

    private static UncheckedIOException createFailure(String message, Throwable cause) {
        return new UncheckedIOException(message, new IOException(message, cause));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

package io.davit.apiserver.audit;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.internal.ExponentialBackoff;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends batches of audit events to a webhook, and retries while it is unavailable. */
final class WebhookBackend implements BufferedBackend.Backend {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookBackend.class);

    private static final int MAX_BATCH_SIZE = 400;
    private static final Duration BATCH_MAX_WAIT = Duration.ofSeconds(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(500), Duration.ofSeconds(30));

    /** How long a batch is retried before it is dropped in favor of later ones. */
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(5);

    /** How long a batch is retried during shutdown. */
    private static final Duration SHUTDOWN_RETRY_TIMEOUT = Duration.ofSeconds(5);

    private static final String EVENT_LIST_PREFIX =
            "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":[";

    private final WebhookTarget target;
    private final HttpClient client;
    private final CountDownLatch shutdownLatch = new CountDownLatch(1);
    private volatile long shutdownDeadlineNanos = Long.MAX_VALUE;

    private WebhookBackend(WebhookTarget target) {
        this.target = target;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(target.sslContext())
                .connectTimeout(Duration.ofSeconds(10))
                .build();
    }

    static BufferedBackend create(WebhookTarget target) {
        return new BufferedBackend("webhook", MAX_BATCH_SIZE, BATCH_MAX_WAIT, new WebhookBackend(target));
    }

    @Override
    public void write(List<AuditEvent> events) throws IOException, InterruptedException {
        HttpRequest request = buildRequest(events);
        long startTime = System.nanoTime();
        Duration delay = BACKOFF.initial();
        for (String failure = trySend(request); !failure.isEmpty(); failure = trySend(request)) {
            if (shouldGiveUp(startTime, delay)) {
                throw new IOException(failure);
            }
            LOG.warn("failed to send audit events, will retry url={} reason={}", target.server(), failure);
            shutdownLatch.await(delay.toNanos(), TimeUnit.NANOSECONDS);
            if (shutdownLatch.getCount() == 0) {
                Thread.sleep(BACKOFF.initial());
            }
            delay = BACKOFF.next(delay);
        }
    }

    private boolean shouldGiveUp(long startTime, Duration delay) {
        long now = System.nanoTime();
        return shutdownLatch.getCount() == 0
                ? now - shutdownDeadlineNanos > 0
                : now - startTime + delay.toNanos() > RETRY_TIMEOUT.toNanos();
    }

    private HttpRequest buildRequest(List<AuditEvent> events) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(EVENT_LIST_PREFIX.getBytes(StandardCharsets.US_ASCII));
        for (int i = 0; i < events.size(); i++) {
            if (i > 0) {
                body.write(',');
            }
            body.writeBytes(events.get(i).toJsonBytes());
        }
        body.writeBytes("]}".getBytes(StandardCharsets.US_ASCII));
        HttpRequest.Builder request = HttpRequest.newBuilder(target.server())
                .timeout(REQUEST_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()));
        return (target.token().isEmpty() ? request : request.header("Authorization", "Bearer " + target.token()))
                .build();
    }

    /**
     * Returns an empty string on success, or the reason for a retryable failure.
     *
     * @throws IOException if the failure is permanent
     */
    private String trySend(HttpRequest request) throws IOException, InterruptedException {
        int code;
        try {
            code = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return e.getMessage() == null ? e.getClass().getSimpleName() : Json.quote(e.getMessage());
        }
        if (code >= 200 && code < 300) {
            return "";
        }
        if (code == 429 || code >= 500) {
            return "HTTP " + code;
        }
        throw new IOException(target.server() + " rejected the audit events with HTTP " + code);
    }

    @Override
    public void beginShutdown() {
        shutdownDeadlineNanos = System.nanoTime() + SHUTDOWN_RETRY_TIMEOUT.toNanos();
        shutdownLatch.countDown();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

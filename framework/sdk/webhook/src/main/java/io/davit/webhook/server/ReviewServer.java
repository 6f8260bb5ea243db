package io.davit.webhook.server;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.KeyCertOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The HTTPS server for webhooks, with one virtual thread per request.
 *
 * <p>Every request gets a response before the API server times out: a handler that takes too long is interrupted and
 * reported as a timeout.
 */
public final class ReviewServer implements AutoCloseable {

    private static final int EVENT_LOOP_COUNT = 2;
    private static final int IDLE_TIMEOUT_SECONDS = 300;
    private static final int HTTP_METHOD_NOT_ALLOWED = 405;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Vertx vertx;
    private final HttpServer server;
    private final ReviewLimits limits;
    private final Function<WebhookRequest, WebhookResponse> handler;
    private final RequestMemoryLimiter inFlightBytes;
    private final AtomicInteger inFlightRequestCount = new AtomicInteger();
    private volatile boolean draining;
    private volatile long lastRequestNanos = System.nanoTime();

    private ReviewServer(
            String host,
            int port,
            X509ExtendedKeyManager keyManager,
            ReviewLimits limits,
            Function<WebhookRequest, WebhookResponse> handler) {
        this.limits = limits;
        this.handler = handler;
        this.inFlightBytes = new RequestMemoryLimiter(limits.maxInFlightBytes());
        this.vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOP_COUNT)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        this.server = vertx.createHttpServer(new HttpServerOptions()
                        .setHost(host)
                        .setPort(port)
                        .setIdleTimeout(IDLE_TIMEOUT_SECONDS)
                        .setSsl(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(keyManager)))
                .requestHandler(this::handleRequest);
    }

    /**
     * Starts a server.
     *
     * @param host the address to listen on
     * @param port 0 for any free port
     * @param keyManager supplies the serving certificate for each handshake
     * @param handler the handler; it runs in its own thread, may block, is interrupted on timeout, and must not throw
     * @throws IllegalStateException if the port cannot be bound
     */
    public static ReviewServer start(
            String host,
            int port,
            X509ExtendedKeyManager keyManager,
            ReviewLimits limits,
            Function<WebhookRequest, WebhookResponse> handler) {
        ReviewServer started = new ReviewServer(host, port, keyManager, limits, handler);
        try {
            started.server.listen().toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            started.vertx.close();
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalStateException(
                    "the webhook server cannot listen on %s:%d: %s".formatted(host, port, cause.getMessage()), cause);
        }
        return started;
    }

    public int port() {
        return server.actualPort();
    }

    private void handleRequest(HttpServerRequest request) {
        if (request.method() != HttpMethod.POST) {
            send(
                    request.response(),
                    WebhookResponse.text(HTTP_METHOD_NOT_ALLOWED, "webhooks accept only POST requests"));
            return;
        }
        if (draining) {
            // The API server keeps using an open connection even after the Service's endpoints change.
            request.response().putHeader("Connection", "close");
        }
        Buffer body = Buffer.buffer();
        RequestMemoryLimiter.Reservation reservation = inFlightBytes.new Reservation();
        request.exceptionHandler(error -> reservation.close());
        request.handler(part -> {
            if (body.length() + part.length() > limits.maxBodyBytes()) {
                reject(
                        request,
                        reservation,
                        WebhookResponse.text(
                                WebhookResponse.HTTP_PAYLOAD_TOO_LARGE,
                                "the request body exceeds %d bytes".formatted(limits.maxBodyBytes())));
            } else if (reservation.tryAcquire(part.length())) {
                body.appendBuffer(part);
            } else {
                request.response().putHeader("Retry-After", "1");
                reject(
                        request,
                        reservation,
                        WebhookResponse.text(
                                WebhookResponse.HTTP_SERVICE_UNAVAILABLE,
                                "in-flight requests exceed the memory limit; retry later"));
            }
        });
        request.endHandler(end -> {
            if (!request.response().ended()) {
                request.exceptionHandler(null);
                respond(request, new WebhookRequest(request.path(), body.getBytes()), reservation);
            }
        });
    }

    /** Rejects the request without reading the rest of its body. */
    private static void reject(
            HttpServerRequest request, RequestMemoryLimiter.Reservation reservation, WebhookResponse webhookResponse) {
        request.handler(null);
        reservation.close();
        HttpServerResponse response = request.response();
        if (!response.ended()) {
            response.putHeader("Connection", "close");
            send(response, webhookResponse);
        }
    }

    private void respond(
            HttpServerRequest request, WebhookRequest webhookRequest, RequestMemoryLimiter.Reservation reservation) {
        Duration time = limits.handlerTimeout(Objects.requireNonNullElse(request.getParam("timeout"), ""));
        HttpServerResponse response = request.response();
        AtomicReference<@Nullable Thread> handlerThread = new AtomicReference<>();
        AtomicBoolean responded = new AtomicBoolean();
        inFlightRequestCount.incrementAndGet();
        lastRequestNanos = System.nanoTime();
        long timer = vertx.setTimer(time.toMillis(), late -> {
            if (responded.compareAndSet(false, true)) {
                Thread working = handlerThread.get();
                if (working != null) {
                    working.interrupt();
                }
                send(
                        response,
                        WebhookResponse.text(
                                WebhookResponse.HTTP_GATEWAY_TIMEOUT,
                                "the webhook did not respond within " + time.toMillis() + " ms"));
            }
        });
        Thread.ofVirtual().name("review").start(() -> {
            handlerThread.set(Thread.currentThread());
            try {
                WebhookResponse webhookResponse;
                try (reservation) {
                    webhookResponse = responded.get() ? null : handler.apply(webhookRequest);
                }
                if (webhookResponse != null && responded.compareAndSet(false, true)) {
                    vertx.cancelTimer(timer);
                    send(response, webhookResponse);
                }
            } finally {
                inFlightRequestCount.decrementAndGet();
            }
        });
    }

    private static void send(HttpServerResponse response, WebhookResponse webhookResponse) {
        if (!response.closed()) {
            response.setStatusCode(webhookResponse.status())
                    .putHeader("Content-Type", webhookResponse.contentType())
                    .end(Buffer.buffer(webhookResponse.body()));
        }
    }

    /** Completes in-flight requests, then closes all connections. */
    @Override
    public void close() {
        drain(Duration.ZERO);
        server.close().toCompletionStage().toCompletableFuture().join();
        vertx.close();
    }

    /**
     * Drains the server: keeps serving until requests stop, or for a few seconds longer than that should take. Each
     * response now closes its connection.
     *
     * @param idleTimeout how long the server must be idle, because API servers learn of endpoint changes with a delay
     */
    public void drain(Duration idleTimeout) {
        draining = true;
        long startTime = System.nanoTime();
        long end = startTime + DRAIN_TIMEOUT.plus(idleTimeout).toNanos();
        try {
            while ((inFlightRequestCount.get() > 0
                            || System.nanoTime() - Math.max(startTime, lastRequestNanos) < idleTimeout.toNanos())
                    && System.nanoTime() < end) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

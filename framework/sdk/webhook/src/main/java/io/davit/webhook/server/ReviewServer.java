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

    private static final int EVENT_LOOPS = 2;
    private static final int IDLE_SECONDS = 300;
    private static final int NOT_ALLOWED = 405;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(10);

    private final Vertx vertx;
    private final HttpServer server;
    private final ReviewLimits limits;
    private final Function<WebhookRequest, WebhookResponse> answers;
    private final InFlightBytes inFlightBytes;
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean leaving;
    private volatile long askedAt = System.nanoTime();

    private ReviewServer(
            String host,
            int port,
            X509ExtendedKeyManager keys,
            ReviewLimits limits,
            Function<WebhookRequest, WebhookResponse> answers) {
        this.limits = limits;
        this.answers = answers;
        this.inFlightBytes = new InFlightBytes(limits.openBytes());
        this.vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOPS)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        this.server = vertx.createHttpServer(new HttpServerOptions()
                        .setHost(host)
                        .setPort(port)
                        .setIdleTimeout(IDLE_SECONDS)
                        .setSsl(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(keys)))
                .requestHandler(this::receive);
    }

    /**
     * Starts a server.
     *
     * @param host the address to listen on
     * @param port 0 for any free port
     * @param keys supplies the serving certificate for each handshake
     * @param answers the handler; it runs in its own thread, may block, is interrupted on timeout, and must not throw
     * @throws IllegalStateException if the port cannot be bound
     */
    public static ReviewServer start(
            String host,
            int port,
            X509ExtendedKeyManager keys,
            ReviewLimits limits,
            Function<WebhookRequest, WebhookResponse> answers) {
        ReviewServer started = new ReviewServer(host, port, keys, limits, answers);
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

    private void receive(HttpServerRequest request) {
        if (request.method() != HttpMethod.POST) {
            send(request.response(), WebhookResponse.text(NOT_ALLOWED, "webhooks accept only POST requests"));
            return;
        }
        if (leaving) {
            // The API server keeps using an open connection even after the Service's endpoints change.
            request.response().putHeader("Connection", "close");
        }
        Buffer body = Buffer.buffer();
        InFlightBytes.Share share = inFlightBytes.new Share();
        request.exceptionHandler(gone -> share.close());
        request.handler(part -> {
            if (body.length() + part.length() > limits.bodyBytes()) {
                refuse(
                        request,
                        share,
                        WebhookResponse.text(
                                WebhookResponse.TOO_LARGE,
                                "the request body exceeds %d bytes".formatted(limits.bodyBytes())));
            } else if (share.take(part.length())) {
                body.appendBuffer(part);
            } else {
                request.response().putHeader("Retry-After", "1");
                refuse(
                        request,
                        share,
                        WebhookResponse.text(
                                WebhookResponse.BUSY, "in-flight requests exceed the memory limit; retry later"));
            }
        });
        request.endHandler(end -> {
            if (!request.response().ended()) {
                request.exceptionHandler(null);
                answer(request, new WebhookRequest(request.path(), body.getBytes()), share);
            }
        });
    }

    /** Rejects the request without reading the rest of its body. */
    private static void refuse(HttpServerRequest request, InFlightBytes.Share share, WebhookResponse webhookResponse) {
        request.handler(null);
        share.close();
        HttpServerResponse response = request.response();
        if (!response.ended()) {
            response.putHeader("Connection", "close");
            send(response, webhookResponse);
        }
    }

    private void answer(HttpServerRequest request, WebhookRequest webhookRequest, InFlightBytes.Share share) {
        Duration time = limits.deadline(Objects.requireNonNullElse(request.getParam("timeout"), ""));
        HttpServerResponse response = request.response();
        AtomicReference<@Nullable Thread> at = new AtomicReference<>();
        AtomicBoolean answered = new AtomicBoolean();
        open.incrementAndGet();
        askedAt = System.nanoTime();
        long timer = vertx.setTimer(time.toMillis(), late -> {
            if (answered.compareAndSet(false, true)) {
                Thread working = at.get();
                if (working != null) {
                    working.interrupt();
                }
                send(
                        response,
                        WebhookResponse.text(
                                WebhookResponse.TIMEOUT,
                                "the webhook did not respond within " + time.toMillis() + " ms"));
            }
        });
        Thread.ofVirtual().name("review").start(() -> {
            at.set(Thread.currentThread());
            try {
                WebhookResponse webhookResponse;
                try (share) {
                    webhookResponse = answered.get() ? null : answers.apply(webhookRequest);
                }
                if (webhookResponse != null && answered.compareAndSet(false, true)) {
                    vertx.cancelTimer(timer);
                    send(response, webhookResponse);
                }
            } finally {
                open.decrementAndGet();
            }
        });
    }

    private static void send(HttpServerResponse response, WebhookResponse webhookResponse) {
        if (!response.closed()) {
            response.setStatusCode(webhookResponse.status())
                    .putHeader("Content-Type", webhookResponse.type())
                    .end(Buffer.buffer(webhookResponse.body()));
        }
    }

    /** Completes in-flight requests, then closes all connections. */
    @Override
    public void close() {
        awaitSilence(Duration.ZERO);
        server.close().toCompletionStage().toCompletableFuture().join();
        vertx.close();
    }

    /**
     * Drains the server: keeps serving until requests stop, or for a few seconds longer than that should take. Each
     * response now closes its connection.
     *
     * @param silence how long the server must be idle, because API servers learn of endpoint changes with a delay
     */
    public void awaitSilence(Duration silence) {
        leaving = true;
        long began = System.nanoTime();
        long end = began + PATIENCE.plus(silence).toNanos();
        try {
            while ((open.get() > 0 || System.nanoTime() - Math.max(began, askedAt) < silence.toNanos())
                    && System.nanoTime() < end) {
                Thread.sleep(LOOK);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

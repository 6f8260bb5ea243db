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
 * Answers questions over HTTPS, each in a virtual thread.
 *
 * <p>Every question has an answer before the API server gives up on it: one that takes too long is interrupted, and told as such.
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
    private final Function<Question, Reply> answers;
    private final OpenBytes openBytes;
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean leaving;
    private volatile long askedAt = System.nanoTime();

    private ReviewServer(
            String host,
            int port,
            X509ExtendedKeyManager keys,
            ReviewLimits limits,
            Function<Question, Reply> answers) {
        this.limits = limits;
        this.answers = answers;
        this.openBytes = new OpenBytes(limits.openBytes());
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
     * Starts one.
     *
     * @param host the address to listen at
     * @param port 0 for any free one
     * @param keys asked at each handshake for what to show
     * @param answers called in a thread of its own, which may block; interrupted when its time is over. It throws nothing
     * @throws IllegalStateException when the port cannot be had
     */
    public static ReviewServer start(
            String host,
            int port,
            X509ExtendedKeyManager keys,
            ReviewLimits limits,
            Function<Question, Reply> answers) {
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
            send(request.response(), Reply.text(NOT_ALLOWED, "webhooks accept only POST requests"));
            return;
        }
        if (leaving) {
            // The API server keeps using a connection for as long as it is open, wherever the Service leads by now.
            request.response().putHeader("Connection", "close");
        }
        Buffer body = Buffer.buffer();
        OpenBytes.Share share = openBytes.new Share();
        request.exceptionHandler(gone -> share.close());
        request.handler(part -> {
            if (body.length() + part.length() > limits.bodyBytes()) {
                refuse(request, share, Reply.text(Reply.TOO_LARGE, "the request body exceeds %d bytes".formatted(limits.bodyBytes())));
            } else if (share.take(part.length())) {
                body.appendBuffer(part);
            } else {
                request.response().putHeader("Retry-After", "1");
                refuse(request, share, Reply.text(Reply.BUSY, "in-flight requests exceed the memory limit; retry later"));
            }
        });
        request.endHandler(end -> {
            if (!request.response().ended()) {
                request.exceptionHandler(null);
                answer(request, new Question(request.path(), body.getBytes()), share);
            }
        });
    }

    /** Reads no further. */
    private static void refuse(HttpServerRequest request, OpenBytes.Share share, Reply reply) {
        request.handler(null);
        share.close();
        HttpServerResponse response = request.response();
        if (!response.ended()) {
            response.putHeader("Connection", "close");
            send(response, reply);
        }
    }

    private void answer(HttpServerRequest request, Question question, OpenBytes.Share share) {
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
                send(response, Reply.text(Reply.TIMEOUT, "the webhook did not respond within " + time.toMillis() + " ms"));
            }
        });
        Thread.ofVirtual().name("review").start(() -> {
            at.set(Thread.currentThread());
            try {
                Reply reply;
                try (share) {
                    reply = answered.get() ? null : answers.apply(question);
                }
                if (reply != null && answered.compareAndSet(false, true)) {
                    vertx.cancelTimer(timer);
                    send(response, reply);
                }
            } finally {
                open.decrementAndGet();
            }
        });
    }

    private static void send(HttpServerResponse response, Reply reply) {
        if (!response.closed()) {
            response.setStatusCode(reply.status())
                    .putHeader("Content-Type", reply.type())
                    .end(Buffer.buffer(reply.body()));
        }
    }

    /** Answers what has been asked, then ends all connections. */
    @Override
    public void close() {
        awaitSilence(Duration.ZERO);
        server.close().toCompletionStage().toCompletableFuture().join();
        vertx.close();
    }

    /**
     * Goes on answering until nobody asks any more, or for some seconds longer than that should take. From now on, each answer ends its connection.
     *
     * @param silence how long nobody may have asked anything: API servers hear after a while that somebody else answers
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

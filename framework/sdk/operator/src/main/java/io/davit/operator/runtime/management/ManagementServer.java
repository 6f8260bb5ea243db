package io.davit.operator.runtime.management;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The HTTP server for probes and metrics. It starts before the operators, and stops after them.
 *
 * <p>It runs on Vert.x, which fabric8 needs anyway. WebFlux would add a second HTTP stack to the process.
 */
final class ManagementServer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ManagementServer.class);
    private static final int MAX_BODY_BYTES = 65536;
    private static final int MAX_CONCURRENT_REQUESTS = 64;
    private static final int IDLE_TIMEOUT_SECONDS = 120;

    private final String address;
    private final int port;
    private final RequestDispatcher dispatcher;
    private final IntConsumer onListening;

    /** Platform threads, because reconciliations can occupy all carriers of virtual threads for longer than a probe waits. */
    private final Executor requestExecutor = new ThreadPoolExecutor(
            0,
            MAX_CONCURRENT_REQUESTS,
            IDLE_TIMEOUT_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("management-", 0).factory());

    private volatile @Nullable Vertx vertx;

    /**
     * @param port 0 for a free port, or a negative number to serve nothing
     * @param onListening receives the actual port
     */
    ManagementServer(String address, int port, RequestDispatcher dispatcher, IntConsumer onListening) {
        this.address = address;
        this.port = port;
        this.dispatcher = dispatcher;
        this.onListening = onListening;
    }

    @Override
    public void start() {
        if (port < 0) {
            return;
        }
        // A throttled container blocks any thread, which is no reason for a stack trace.
        Vertx started = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setMaxEventLoopExecuteTime(Long.MAX_VALUE)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        vertx = started;
        try {
            int actual = started.createHttpServer(new HttpServerOptions()
                            .setHttp2ClearTextEnabled(false)
                            .setIdleTimeout(IDLE_TIMEOUT_SECONDS))
                    .connectionHandler(
                            connection -> connection.exceptionHandler(e -> LOG.debug("A connection failed", e)))
                    .requestHandler(this::handleRequest)
                    .listen(port, address)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .actualPort();
            onListening.accept(actual);
            LOG.info("Management server started on port {}", actual);
        } catch (CompletionException e) {
            stop();
            throw new IllegalStateException(
                    "cannot listen on %s:%d; set management.server.port to a free port".formatted(address, port),
                    e.getCause());
        }
    }

    private void handleRequest(HttpServerRequest request) {
        Buffer body = Buffer.buffer();
        request.handler(chunk -> {
            if (body.length() <= MAX_BODY_BYTES) {
                body.appendBuffer(chunk);
            }
        });
        request.endHandler(end -> {
            if (body.length() > MAX_BODY_BYTES) {
                request.response().setStatusCode(413).end();
                return;
            }
            try {
                requestExecutor.execute(() -> dispatcher.dispatch(request, body));
            } catch (RejectedExecutionException e) {
                request.response().setStatusCode(429).end();
            }
        });
    }

    @Override
    public void stop() {
        Vertx running = vertx;
        vertx = null;
        if (running != null) {
            running.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Override
    public boolean isRunning() {
        return vertx != null;
    }

    /** Returns the phase of Spring Boot's web servers. */
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 2048;
    }
}

package io.davit.operator.runtime.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one request connect while the others wait for it, so that they share its HTTP/2 connection. Vert.x would open a
 * connection for each request that finds none, which happens to all watches and workers when the API server restarts.
 */
final class ConnectionGate {

    private final Duration maxWait;
    private final AtomicReference<@Nullable CompletableFuture<?>> connectingRequest = new AtomicReference<>();
    private volatile boolean connected;

    /** @param maxWait the time after which a request opens its own connection, because the first one may be slow */
    ConnectionGate(Duration maxWait) {
        this.maxWait = maxWait;
    }

    /** @param request sends the request; its future must fail only if there is no response */
    <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request) {
        return send(request, System.nanoTime() + maxWait.toNanos());
    }

    private <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request, long deadlineNanos) {
        long remainingNanos = deadlineNanos - System.nanoTime();
        if (connected || remainingNanos <= 0) {
            return sendAndTrack(request);
        }
        CompletableFuture<Boolean> finished = new CompletableFuture<>();
        CompletableFuture<?> other = connectingRequest.compareAndExchange(null, finished);
        if (other != null) {
            // The timeout is set on a dependent future, so that it releases only this request.
            return other.thenApply(any -> true)
                    .completeOnTimeout(false, remainingNanos, TimeUnit.NANOSECONDS)
                    .thenComposeAsync(any -> send(request, deadlineNanos));
        }
        return sendAndTrack(request).whenComplete((response, failure) -> {
            connectingRequest.set(null);
            finished.complete(true);
        });
    }

    private <T> CompletableFuture<T> sendAndTrack(Supplier<CompletableFuture<T>> request) {
        try {
            return request.get().whenComplete((response, failure) -> connected = failure == null);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}

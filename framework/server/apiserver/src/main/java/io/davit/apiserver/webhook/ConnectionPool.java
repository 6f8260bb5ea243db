package io.davit.apiserver.webhook;

import io.netty.util.HashedWheelTimer;
import io.netty.util.Timeout;
import io.netty.util.TimerTask;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests over pooled connections. The calling thread does the I/O, which avoids waking an event loop and then
 * the caller for each request.
 *
 * <p>It uses Apache HttpCore alone. Apache HttpClient needs a fifth more CPU time per call, and Spring Boot would
 * select it for the {@code RestClient} of each application that embeds the server.
 */
final class ConnectionPool implements AutoCloseable {

    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(60);

    private record IdleConnection(HttpsConnection connection, Timeout expiry) {}

    /** Scheduling a deadline on this timer wakes no thread. The timer's thread starts on first use. */
    private final HashedWheelTimer timer = new HashedWheelTimer(new DefaultThreadFactory("webhook-deadlines", true));

    /** Ordered most recently used first, so that the extra connections of a burst expire. */
    private final Map<HttpsConnection.Route, Deque<IdleConnection>> idleByRoute = new HashMap<>();

    private boolean closed;

    /**
     * Sends a request. It may be sent twice, because a pooled connection that the server has closed only fails on use.
     *
     * @throws TimeoutException if the complete response does not arrive in time
     */
    WebhookHttpResponse send(HttpsConnection.Route route, ClassicHttpRequest request, Duration timeout)
            throws IOException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        HttpsConnection pooled = acquire(route);
        if (pooled != null) {
            try {
                return send(pooled, request, deadline);
            } catch (IOException e) {
                if (pooled.hasReceivedResponse()) {
                    throw e;
                }
            }
        }
        return send(new HttpsConnection(route), request, deadline);
    }

    private WebhookHttpResponse send(HttpsConnection connection, ClassicHttpRequest request, long deadline)
            throws IOException, TimeoutException {
        Timeout abort = scheduleClose(deadline, connection);
        boolean reusable = false;
        try {
            WebhookHttpResponse response = connection.send(request);
            reusable = connection.isReusable();
            return response;
        } catch (IOException e) {
            if (abort.isExpired()) {
                throw new TimeoutException();
            }
            throw e;
        } finally {
            if (!(abort.cancel() && reusable && offer(connection))) {
                connection.close();
            }
        }
    }

    private synchronized Timeout scheduleClose(long deadline, HttpsConnection connection) throws IOException {
        if (closed) {
            connection.close();
            throw new IOException("the API server is stopping");
        }
        return timer.newTimeout(
                (CloseTask) expiry -> connection.close(), deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private synchronized @Nullable HttpsConnection acquire(HttpsConnection.Route route) {
        Deque<IdleConnection> pooled = idleByRoute.get(route);
        if (pooled == null) {
            return null;
        }
        IdleConnection last = pooled.removeFirst();
        if (pooled.isEmpty()) {
            idleByRoute.remove(route);
        }
        return last.expiry().cancel() ? last.connection() : null;
    }

    private synchronized boolean offer(HttpsConnection connection) {
        if (!closed) {
            Timeout expiry = timer.newTimeout(
                    (CloseTask) over -> expire(connection), MAX_IDLE_TIME.toSeconds(), TimeUnit.SECONDS);
            idleByRoute
                    .computeIfAbsent(connection.route(), any -> new ArrayDeque<>())
                    .addFirst(new IdleConnection(connection, expiry));
        }
        return !closed;
    }

    private synchronized void expire(HttpsConnection connection) {
        connection.close();
        idleByRoute.computeIfPresent(connection.route(), (route, pooled) -> {
            pooled.removeIf(each -> each.connection() == connection);
            return pooled.isEmpty() ? null : pooled;
        });
    }

    /** Closes all connections, including those that are in use. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        for (Timeout pending : timer.stop()) {
            ((CloseTask) pending.task()).run(pending);
        }
    }

    /** A timer task that closes a connection. */
    private interface CloseTask extends TimerTask {
        @Override
        void run(Timeout timeout);
    }
}

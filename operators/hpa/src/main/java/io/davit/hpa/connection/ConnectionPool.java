package io.davit.hpa.connection;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends connections for one exchange at a time. It grows to the number that are in use at once, but opens only a few
 * per route at a time, because TLS and logins are expensive and managed services limit their rate.
 */
public final class ConnectionPool<C extends ConnectionPool.Connection> implements AutoCloseable {

    static final int MAX_CONCURRENT_OPENS = 4;

    private static final int SWEEP_INTERVAL_SECONDS = 30;

    /** A connection whose closing neither blocks nor fails. */
    public interface Connection extends AutoCloseable {
        @Override
        void close();
    }

    /** A server with credentials. Equal routes share connections. */
    public interface Route<C> {
        Endpoint endpoint();

        C open(InetAddress address, Duration timeout) throws IOException;

        /** Returns for how long a connection is reused, however busy it is. */
        default Duration maxAge() {
            return Endpoint.MAX_CONNECTION_AGE;
        }
    }

    /** Read-only requests, which are repeated if a reused connection turns out to be broken. */
    public interface Exchange<C, R> {
        R apply(C connection) throws IOException;
    }

    private record Pooled<C>(C connection, long expiryNanos) {}

    private final class RouteState {
        final Deque<Pooled<C>> idle = new ArrayDeque<>();
        final Condition changed = lock.newCondition();
        int opening;
        int waiting;
        int failures;
        String lastFailure = "";
    }

    private final EndpointAllowlist allowlist;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Route<C>, RouteState> states = new HashMap<>();
    private boolean isClosed;

    /** @param timeout the time after which a server counts as unavailable */
    public ConnectionPool(EndpointAllowlist allowlist, Duration timeout) {
        this(allowlist, timeout, System::nanoTime);
    }

    ConnectionPool(EndpointAllowlist allowlist, Duration timeout, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.allowlist = allowlist;
        this.timeout = timeout;
    }

    /** @throws MissingException unless an Autoscaler in the namespace may use the route */
    public <R> R exchange(String namespace, Route<C> route, Exchange<C, R> exchange)
            throws IOException, MissingException {
        allowlist.requireAllowed(route.endpoint(), namespace);
        Pooled<C> reused = awaitIdleOrTurnToOpen(route, /* mayReuse= */ true);
        if (reused != null) {
            try {
                return use(route, reused, exchange);
            } catch (IOException e) {
                // The server may have restarted or ended the session.
                awaitIdleOrTurnToOpen(route, /* mayReuse= */ false);
            }
        }
        return use(route, open(route), exchange);
    }

    /** Returns null if the caller must open a connection. Waiters share a failure, so that timeouts do not add up. */
    private @Nullable Pooled<C> awaitIdleOrTurnToOpen(Route<C> route, boolean mayReuse) throws IOException {
        lock.lock();
        RouteState state = stateOf(route);
        state.waiting++;
        try {
            closeExpired(state);
            int failures = state.failures;
            while (!mayReuse || state.idle.isEmpty()) {
                if (state.failures != failures) {
                    throw new IOException(state.lastFailure);
                }
                if (state.opening < MAX_CONCURRENT_OPENS
                        && !Thread.currentThread().isInterrupted()) {
                    state.opening++;
                    return null;
                }
                state.changed.await();
            }
            return state.idle.removeLast();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            state.waiting--;
            lock.unlock();
        }
    }

    private Pooled<C> open(Route<C> route) throws IOException {
        try {
            return new Pooled<>(
                    openAnyAddress(route), nanoTime.getAsLong() + route.maxAge().toNanos());
        } catch (IOException e) {
            update(route, state -> {
                state.failures++;
                state.lastFailure = String.valueOf(e.getMessage());
            });
            throw e;
        } finally {
            update(route, state -> state.opening--);
        }
    }

    private C openAnyAddress(Route<C> route) throws IOException {
        IOException failure = null;
        for (InetAddress address : allowlist.resolve(route.endpoint().url().getHost())) {
            try {
                return route.open(address, timeout);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private <R> R use(Route<C> route, Pooled<C> pooled, Exchange<C, R> exchange) throws IOException {
        R result;
        try {
            result = exchange.apply(pooled.connection());
        } catch (IOException | RuntimeException | Error e) {
            pooled.connection().close();
            throw e;
        }
        update(route, state -> {
            state.idle.addLast(pooled);
            closeExpired(state);
        });
        return result;
    }

    private void update(Route<C> route, Consumer<RouteState> change) {
        lock.lock();
        try {
            RouteState state = stateOf(route);
            change.accept(state);
            state.changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private RouteState stateOf(Route<C> route) {
        return states.computeIfAbsent(route, added -> {
            scheduleSweep(added);
            return new RouteState();
        });
    }

    private void scheduleSweep(Route<C> route) {
        CompletableFuture.delayedExecutor(SWEEP_INTERVAL_SECONDS, TimeUnit.SECONDS)
                .execute(() -> update(route, state -> sweep(route, state)));
    }

    private void sweep(Route<C> route, RouteState state) {
        closeExpired(state);
        if (state.idle.isEmpty() && state.opening == 0 && state.waiting == 0) {
            states.remove(route);
        } else {
            scheduleSweep(route);
        }
    }

    private void closeExpired(RouteState state) {
        long now = nanoTime.getAsLong();
        for (Iterator<Pooled<C>> idle = state.idle.iterator(); idle.hasNext(); ) {
            Pooled<C> pooled = idle.next();
            if (isClosed || now - pooled.expiryNanos() >= 0) {
                idle.remove();
                pooled.connection().close();
            }
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            states.values().forEach(this::closeExpired);
        } finally {
            lock.unlock();
        }
    }
}

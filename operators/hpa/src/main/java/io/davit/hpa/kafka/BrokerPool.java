package io.davit.hpa.kafka;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.EndpointAllowlist;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Sends requests to the brokers that the allowlist permits. Keeps one idle connection per broker and credentials. */
public final class BrokerPool implements AutoCloseable {

    private static final int IDLE_TIMEOUT_SECONDS = 70;

    private record ConnectionKey(BrokerAddress broker, KafkaSecurity security) {}

    private record IdleConnection(BrokerConnection connection, long idleSinceNanos) {}

    private final EndpointAllowlist allowlist;
    private final Duration timeout;
    private final Map<ConnectionKey, IdleConnection> idleConnections = new ConcurrentHashMap<>();

    /**
     * @param timeout the time after which one broker counts as unavailable
     */
    public BrokerPool(EndpointAllowlist allowlist, Duration timeout) {
        this.allowlist = allowlist;
        this.timeout = timeout;
    }

    KafkaResponse send(String namespace, BrokerAddress broker, KafkaSecurity security, KafkaRequest request)
            throws IOException {
        try {
            allowlist.requireAllowed(broker.toEndpoint(), namespace);
            return send(new ConnectionKey(broker, security), request);
        } catch (MissingException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("broker " + broker + ": " + e.getMessage(), e);
        }
    }

    private KafkaResponse send(ConnectionKey route, KafkaRequest request) throws IOException {
        IdleConnection reusable = idleConnections.remove(route);
        IOException failure = null;
        if (reusable != null) {
            try {
                return exchange(route, reusable.connection(), request);
            } catch (IOException e) {
                failure = e; // the broker may have restarted or ended the session
            }
        }
        for (InetAddress address : allowlist.resolve(route.broker().host())) {
            try {
                return exchange(
                        route, BrokerConnection.open(route.broker(), address, route.security(), timeout), request);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private KafkaResponse exchange(ConnectionKey route, BrokerConnection connection, KafkaRequest request)
            throws IOException {
        boolean isPooled = false;
        try {
            KafkaResponse response = connection.send(request);
            IdleConnection entry = new IdleConnection(connection, System.nanoTime());
            isPooled = idleConnections.putIfAbsent(route, entry) == null;
            if (isPooled) {
                CompletableFuture.delayedExecutor(IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .execute(() -> evict(route, entry));
            }
            return response;
        } finally {
            if (!isPooled) {
                connection.close();
            }
        }
    }

    private void evict(ConnectionKey route, IdleConnection entry) {
        if (idleConnections.remove(route, entry)) {
            entry.connection().close();
        }
    }

    @Override
    public void close() {
        idleConnections.forEach(this::evict);
    }
}

package io.davit.hpa.kafka;

import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;

/** Sends requests to the brokers that the allowlist permits. Requests with equal credentials share connections. */
public final class BrokerPool implements AutoCloseable {

    private record BrokerRoute(BrokerAddress broker, KafkaSecurity security)
            implements ConnectionPool.Route<BrokerConnection> {

        @Override
        public Endpoint endpoint() {
            return broker.toEndpoint();
        }

        @Override
        public BrokerConnection open(InetAddress address, Duration timeout) throws IOException {
            return BrokerConnection.open(broker, address, security, timeout);
        }

        /** A login is expensive, and brokers report a moved partition themselves. Some load balancers drop a connection after four minutes. */
        @Override
        public Duration maxAge() {
            return Duration.ofMinutes(3);
        }
    }

    private final ConnectionPool<BrokerConnection> connections;

    /**
     * @param timeout the time after which one broker counts as unavailable
     */
    public BrokerPool(EndpointAllowlist allowlist, Duration timeout) {
        this.connections = new ConnectionPool<>(allowlist, timeout);
    }

    KafkaResponse send(String namespace, BrokerAddress broker, KafkaSecurity security, KafkaRequest request)
            throws IOException {
        try {
            return connections.exchange(
                    namespace, new BrokerRoute(broker, security), connection -> connection.send(request));
        } catch (MissingException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("broker " + broker + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}

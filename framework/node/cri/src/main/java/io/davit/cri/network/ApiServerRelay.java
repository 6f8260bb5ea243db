package io.davit.cri.network;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Relays TCP connections from pods to an API server that listens only on loopback. TLS is passed through. */
final class ApiServerRelay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerRelay.class);
    private static final int MAX_CONNECTIONS = 2_000;
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final ServerSocket serverSocket;
    private final URI apiServerUri;
    private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);

    ApiServerRelay(String address, URI apiServerUri) throws IOException {
        this.serverSocket = listen(InetAddress.ofLiteral(address), apiServerUri.getPort());
        this.apiServerUri = apiServerUri;
        Thread.ofVirtual().name("api-relay").start(this::acceptConnections);
    }

    /** Prefers the API server's own port, which is the one that NetworkPolicies allow. */
    private static ServerSocket listen(InetAddress address, int preferredPort) throws IOException {
        try {
            return new ServerSocket(Math.max(0, preferredPort), MAX_CONNECTIONS, address);
        } catch (BindException e) {
            return new ServerSocket(0, MAX_CONNECTIONS, address);
        }
    }

    int port() {
        return serverSocket.getLocalPort();
    }

    private void acceptConnections() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                if (connectionPermits.tryAcquire()) {
                    Thread.ofVirtual().name("api-relay").start(() -> relay(client));
                } else {
                    client.close();
                }
            } catch (IOException e) {
                LOG.debug("A connection was not accepted: {}", e.toString());
                LockSupport.parkNanos(RETRY_DELAY.toNanos()); // file descriptors may be exhausted
            }
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket upstream = new Socket(apiServerUri.getHost(), apiServerUri.getPort())) {
            client.setKeepAlive(true);
            Thread.ofVirtual().name("api-relay").start(() -> copy(client, upstream));
            copy(upstream, client);
        } catch (IOException e) {
            LOG.debug("The API server was not reached: {}", e.toString());
        } finally {
            connectionPermits.release();
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.trace("A connection has ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
    }
}

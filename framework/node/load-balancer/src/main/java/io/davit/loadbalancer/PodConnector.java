package io.davit.loadbalancer;

import io.davit.model.internal.Loopback;
import io.davit.network.ConnectionTrace.PodPort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.PortForward;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to pod ports as {@code kubectl port-forward} does, which works wherever the pods run. */
final class PodConnector {

    private static final Logger LOG = LoggerFactory.getLogger(PodConnector.class);

    private static final int MAX_CONNECTIONS = 1_000;
    private static final int ACCEPT_TIMEOUT_MILLIS = 10_000;

    /** How long a pod may keep responding after the client has finished sending. */
    private static final Duration HALF_CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);

    PodConnector(KubernetesClient client) {
        this.client = client;
    }

    /** Relays a connection to a pod's port until either side closes. */
    void relay(SocketChannel from, PodPort to) {
        if (!connectionPermits.tryAcquire()) {
            LOG.warn(
                    "Rejected a connection to pod {}: the limit of {} open connections is reached",
                    to.podKey(),
                    MAX_CONNECTIONS);
            resetConnection(from);
            return;
        }
        ClientInputChannel clientInput = new ClientInputChannel(from);
        clientInput.portForward.complete(client.pods()
                .inNamespace(to.podKey().namespace())
                .withName(to.podKey().name())
                .portForward(to.port(), clientInput, from));
    }

    /** The client's input. At its end the port forward is closed too, because fabric8 would leave it open. */
    private final class ClientInputChannel implements ReadableByteChannel {

        private final SocketChannel socket;
        private final CompletableFuture<PortForward> portForward = new CompletableFuture<>();
        private boolean closed;

        ClientInputChannel(SocketChannel socket) {
            this.socket = socket;
        }

        @Override
        public int read(ByteBuffer to) throws IOException {
            int read = socket.read(to);
            if (read < 0) {
                Thread.ofVirtual().name("balancer-end").start(this::disconnect);
            }
            return read;
        }

        private void disconnect() {
            try {
                Thread.sleep(HALF_CLOSE_TIMEOUT);
                portForward.join().close();
            } catch (InterruptedException | IOException e) {
                LOG.debug("failed to close a connection to a pod: {}", e.toString());
            }
        }

        @Override
        public boolean isOpen() {
            return socket.isOpen();
        }

        @Override
        public synchronized void close() throws IOException {
            if (!closed) {
                closed = true;
                connectionPermits.release();
            }
            socket.close();
        }
    }

    /** Returns a loopback address that forwards one connection to a pod's port. */
    InetSocketAddress openTunnel(PodPort to) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listener.bind(Loopback.ipv4(0), 1);
        listener.socket().setSoTimeout(ACCEPT_TIMEOUT_MILLIS);
        Thread.ofVirtual().name("balancer-door").start(() -> {
            try (listener) {
                relay(listener.socket().accept().getChannel(), to);
            } catch (IOException e) {
                LOG.debug("no connection arrived at the tunnel to pod {}: {}", to.podKey(), e.toString());
            }
        });
        return (InetSocketAddress) listener.getLocalAddress();
    }

    /** Resets a connection, so that the client sees an error instead of an empty response. */
    static void resetConnection(SocketChannel client) {
        try (client) {
            client.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException e) {
            LOG.trace("the client disconnected", e);
        }
    }
}

package io.davit.port;

import io.davit.model.internal.Loopback;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Forwards connections to ports of 127.0.0.1, and lets a test block or close them. */
public final class TcpProxy implements AutoCloseable {

    /** What the proxy and a client exchange before the proxy forwards anything. */
    public interface Handshake {
        /** Returns whether to forward the connection. */
        boolean perform(Socket client) throws IOException;
    }

    private record Connection(Socket client, Socket backend, int backendPort) {
        void close() {
            closeOrFail(client);
            closeOrFail(backend);
        }
    }

    private static final int BACKLOG = 1000;
    private static final int CHUNK_SIZE = 1 << 16;

    private final ServerSocket listener;
    private final Supplier<List<Integer>> backendPorts;
    private final Handshake handshake;
    private final AtomicInteger nextBackend = new AtomicInteger();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Void> unblocked = CompletableFuture.completedFuture(null);

    private TcpProxy(ServerSocket listener, Supplier<List<Integer>> backendPorts, Handshake handshake) {
        this.listener = listener;
        this.backendPorts = backendPorts;
        this.handshake = handshake;
    }

    public static TcpProxy start(int backendPort) {
        return start(() -> List.of(backendPort));
    }

    /** @param backendPorts read for each connection; they take turns, and one that refuses it is skipped */
    public static TcpProxy start(Supplier<List<Integer>> backendPorts) {
        return start(Loopback.ipv4(0), backendPorts, client -> true);
    }

    public static TcpProxy start(InetSocketAddress address, Supplier<List<Integer>> backendPorts, Handshake handshake) {
        try {
            TcpProxy proxy = new TcpProxy(
                    new ServerSocket(address.getPort(), BACKLOG, address.getAddress()), backendPorts, handshake);
            Thread.startVirtualThread(proxy::acceptConnections);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    public URI url(String scheme) {
        return URI.create(scheme + "://127.0.0.1:" + port());
    }

    /** Acts as a network partition: connections stay open, and neither data nor their end passes. */
    public void blockTraffic() {
        if (unblocked.isDone()) {
            unblocked = new CompletableFuture<>();
        }
    }

    /** Closes all connections, whose pending data is lost, and forwards new ones. */
    public void resetAndUnblockTraffic() {
        connections.forEach(Connection::close);
        unblocked.complete(null);
    }

    public void closeConnectionsTo(int backendPort) {
        connections.stream().filter(each -> each.backendPort() == backendPort).forEach(Connection::close);
    }

    private void acceptConnections() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            if (handshake.perform(client)) {
                Connection connection = connect(client);
                connections.add(connection);
                Thread.startVirtualThread(() -> forward(connection, connection.backend(), client));
                forward(connection, client, connection.backend());
                connections.remove(connection);
            }
        } catch (IOException e) {
            // The client sees its connection end.
        }
    }

    private Connection connect(Socket client) throws IOException {
        List<Integer> ports = List.copyOf(backendPorts.get());
        IOException failure = new IOException("no backend accepts the connection");
        int first = nextBackend.getAndIncrement();
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(Math.floorMod(first + i, ports.size()));
            try {
                return new Connection(client, new Socket("127.0.0.1", port), port);
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    private void forward(Connection connection, Socket from, Socket to) {
        byte[] chunk = new byte[CHUNK_SIZE];
        try {
            to.setTcpNoDelay(true);
            for (int size; (size = from.getInputStream().read(chunk)) >= 0; ) {
                unblocked.join();
                to.getOutputStream().write(chunk, 0, size);
            }
        } catch (IOException e) {
            // One end is closed, and the other follows.
        }
        unblocked.join();
        connection.close();
    }

    private static void closeOrFail(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        closeOrFail(listener);
        resetAndUnblockTraffic();
    }
}

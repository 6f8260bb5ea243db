package io.davit.admission.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Forwards each connection to one of some ports of this machine, as kube-proxy does for a Service. */
final class TcpLoadBalancer implements AutoCloseable {

    private final ServerSocket server;
    private final List<Integer> backendPorts = new CopyOnWriteArrayList<>();
    private final Map<Socket, Integer> openConnections = new ConcurrentHashMap<>();

    /** @param address null for all of the machine's */
    TcpLoadBalancer(@Nullable InetAddress address) throws IOException {
        server = new ServerSocket(0, 50, address);
        Thread.ofVirtual().start(this::acceptLoop);
    }

    int port() {
        return server.getLocalPort();
    }

    void addBackend(int port) {
        backendPorts.add(port);
    }

    /** Open connections stay. */
    void removeBackend(int port) {
        backendPorts.remove(Integer.valueOf(port));
    }

    void disconnect(int port) {
        removeBackend(port);
        openConnections.forEach((socket, to) -> {
            if (to == port) {
                close(socket);
            }
        });
    }

    private void acceptLoop() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> forward(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void forward(Socket client) {
        List<Integer> ready = List.copyOf(backendPorts);
        if (ready.isEmpty()) {
            close(client);
            return;
        }
        int port = ready.get(ThreadLocalRandom.current().nextInt(ready.size()));
        try (client;
                Socket replica = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setTcpNoDelay(true);
            replica.setTcpNoDelay(true);
            openConnections.put(client, port);
            Thread.ofVirtual().start(() -> copy(replica, client));
            copy(client, replica);
        } catch (IOException rejection) {
            // The client sees its connection end.
        } finally {
            openConnections.remove(client);
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The other side learns of it below.
        }
        close(to);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        openConnections.keySet().forEach(TcpLoadBalancer::close);
    }
}

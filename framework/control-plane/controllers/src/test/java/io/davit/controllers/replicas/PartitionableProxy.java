package io.davit.controllers.replicas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A way to a server on this machine that can be cut: then nothing passes, and nobody is told. */
final class PartitionableProxy implements AutoCloseable {

    private final int serverPort;
    private final ServerSocket listener;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private volatile boolean partitioned;

    PartitionableProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        this.listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::acceptLoop);
    }

    int port() {
        return listener.getLocalPort();
    }

    void partition() {
        partitioned = true;
    }

    /** New connections pass again; what was on its way is lost. */
    void heal() {
        openSockets.forEach(PartitionableProxy::close);
        openSockets.clear();
        partitioned = false;
    }

    private void acceptLoop() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                openSockets.add(client);
                if (!partitioned) {
                    Socket upstream = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                    openSockets.add(upstream);
                    Thread.ofVirtual().start(() -> relay(client, upstream));
                    Thread.ofVirtual().start(() -> relay(upstream, client));
                }
            } catch (IOException e) {
                // Closed, or the server is away: the client tries again.
            }
        }
    }

    private void relay(Socket from, Socket to) {
        byte[] bytes = new byte[16 * 1024];
        try {
            int count = from.getInputStream().read(bytes);
            while (count >= 0 && !partitioned) {
                to.getOutputStream().write(bytes, 0, count);
                count = from.getInputStream().read(bytes);
            }
        } catch (IOException e) {
            // One end is closed: so is the other.
        }
        if (!partitioned) {
            close(from);
            close(to);
        }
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
        listener.close();
        heal();
    }
}

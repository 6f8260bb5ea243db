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

    private final int server;
    private final ServerSocket entrance;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    PartitionableProxy(int server) throws IOException {
        this.server = server;
        this.entrance = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return entrance.getLocalPort();
    }

    void cut() {
        cut = true;
    }

    /** New connections pass again; what was on its way is lost. */
    void mend() {
        open.forEach(PartitionableProxy::close);
        open.clear();
        cut = false;
    }

    private void accept() {
        while (!entrance.isClosed()) {
            try {
                Socket client = entrance.accept();
                open.add(client);
                if (!cut) {
                    Socket onward = new Socket(InetAddress.getLoopbackAddress(), server);
                    open.add(onward);
                    Thread.ofVirtual().start(() -> carry(client, onward));
                    Thread.ofVirtual().start(() -> carry(onward, client));
                }
            } catch (IOException e) {
                // Closed, or the server is away: the client tries again.
            }
        }
    }

    private void carry(Socket from, Socket to) {
        byte[] bytes = new byte[16 * 1024];
        try {
            int count = from.getInputStream().read(bytes);
            while (count >= 0 && !cut) {
                to.getOutputStream().write(bytes, 0, count);
                count = from.getInputStream().read(bytes);
            }
        } catch (IOException e) {
            // One end is closed: so is the other.
        }
        if (!cut) {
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
        entrance.close();
        mend();
    }
}

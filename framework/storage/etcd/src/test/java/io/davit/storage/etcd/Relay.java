package io.davit.storage.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The way to a server. It can freeze: connections then stay open, and nothing gets through. */
final class Relay implements AutoCloseable {

    private static final int CHUNK_SIZE = 1 << 16;

    private final ServerSocket listener;
    private final URI server;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();

    /** Read-locked by whatever gets through, write-locked while frozen. */
    private final ReentrantReadWriteLock gate = new ReentrantReadWriteLock();

    private Relay(ServerSocket listener, URI server) {
        this.listener = listener;
        this.server = server;
    }

    static Relay to(URI server) {
        try {
            Relay relay = new Relay(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), server);
            Thread.ofVirtual().start(relay::accept);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    void freeze() {
        gate.writeLock().lock();
    }

    /** Lets new connections through. Those that were frozen end, and what was on its way is lost. */
    void thaw() {
        openSockets.forEach(Relay::closeSocket);
        gate.writeLock().unlock();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket existing = new Socket(server.getHost(), server.getPort());
                openSockets.add(client);
                openSockets.add(existing);
                Thread.ofVirtual().start(() -> forward(client, existing));
                Thread.ofVirtual().start(() -> forward(existing, client));
            }
        } catch (IOException e) {
            // closed, or the server is gone
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] chunk = new byte[CHUNK_SIZE];
        try {
            InputStream in = from.getInputStream();
            for (int size = in.read(chunk); size > 0; size = in.read(chunk)) {
                gate.readLock().lock();
                try {
                    to.getOutputStream().write(chunk, 0, size);
                } finally {
                    gate.readLock().unlock();
                }
            }
        } catch (IOException e) {
            // the other direction ends, too
        } finally {
            closeSocket(from);
            closeSocket(to);
        }
    }

    private static void closeSocket(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        openSockets.forEach(Relay::closeSocket);
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

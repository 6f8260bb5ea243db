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

    private static final int CHUNK = 1 << 16;

    private final ServerSocket door;
    private final URI server;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /** Read-locked by whatever gets through, write-locked while frozen. */
    private final ReentrantReadWriteLock way = new ReentrantReadWriteLock();

    private Relay(ServerSocket door, URI server) {
        this.door = door;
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
        return URI.create("http://127.0.0.1:" + door.getLocalPort());
    }

    void freeze() {
        way.writeLock().lock();
    }

    /** Lets new connections through. Those that were frozen end, and what was on its way is lost. */
    void thaw() {
        open.forEach(Relay::end);
        way.writeLock().unlock();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = door.accept();
                Socket there = new Socket(server.getHost(), server.getPort());
                open.add(client);
                open.add(there);
                Thread.ofVirtual().start(() -> pass(client, there));
                Thread.ofVirtual().start(() -> pass(there, client));
            }
        } catch (IOException e) {
            // closed, or the server is gone
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] chunk = new byte[CHUNK];
        try {
            InputStream in = from.getInputStream();
            for (int size = in.read(chunk); size > 0; size = in.read(chunk)) {
                way.readLock().lock();
                try {
                    to.getOutputStream().write(chunk, 0, size);
                } finally {
                    way.readLock().unlock();
                }
            }
        } catch (IOException e) {
            // the other direction ends, too
        } finally {
            end(from);
            end(to);
        }
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        open.forEach(Relay::end);
        try {
            door.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

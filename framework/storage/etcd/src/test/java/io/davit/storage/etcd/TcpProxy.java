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

/** A TCP proxy that can block all traffic while its connections stay open. */
public final class TcpProxy implements AutoCloseable {

    private static final int CHUNK_SIZE = 1 << 16;

    private final ServerSocket serverSocket;
    private final URI upstreamUrl;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();

    /** Read-locked while forwarding, and write-locked while traffic is blocked. */
    private final ReentrantReadWriteLock forwardingLock = new ReentrantReadWriteLock();

    private TcpProxy(ServerSocket serverSocket, URI upstreamUrl) {
        this.serverSocket = serverSocket;
        this.upstreamUrl = upstreamUrl;
    }

    public static TcpProxy start(URI server) {
        try {
            TcpProxy relay = new TcpProxy(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), server);
            Thread.ofVirtual().start(relay::acceptConnections);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + serverSocket.getLocalPort());
    }

    public void blockTraffic() {
        forwardingLock.writeLock().lock();
    }

    /** Accepts new connections. Blocked ones are closed, and their pending data is lost. */
    public void resetAndUnblockTraffic() {
        openSockets.forEach(TcpProxy::closeSocket);
        forwardingLock.writeLock().unlock();
    }

    private void acceptConnections() {
        try {
            while (true) {
                connect(serverSocket.accept());
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void connect(Socket client) {
        try {
            Socket upstream = new Socket(upstreamUrl.getHost(), upstreamUrl.getPort());
            openSockets.add(client);
            openSockets.add(upstream);
            Thread.ofVirtual().start(() -> forward(client, upstream));
            Thread.ofVirtual().start(() -> forward(upstream, client));
        } catch (IOException e) {
            // The server is down.
            closeSocket(client);
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] chunk = new byte[CHUNK_SIZE];
        try {
            InputStream in = from.getInputStream();
            for (int size = in.read(chunk); size > 0; size = in.read(chunk)) {
                forwardingLock.readLock().lock();
                try {
                    to.getOutputStream().write(chunk, 0, size);
                } finally {
                    forwardingLock.readLock().unlock();
                }
            }
        } catch (IOException e) {
            // The other direction is closed too.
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
        openSockets.forEach(TcpProxy::closeSocket);
        try {
            serverSocket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

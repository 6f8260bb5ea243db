package io.davit.apiserver.replicas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A round-robin TCP load balancer that skips servers which refuse the connection. */
final class TcpLoadBalancer implements AutoCloseable {

    private final int backendCount;
    private final IntFunction<@Nullable URI> backendUrls;
    private final ServerSocket serverSocket;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger nextIndex = new AtomicInteger();

    /** @param backendUrls the URLs by index; null for a server that is down */
    TcpLoadBalancer(int backendCount, IntFunction<@Nullable URI> backendUrls) throws IOException {
        this.backendCount = backendCount;
        this.backendUrls = backendUrls;
        this.serverSocket = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("balancer").start(this::acceptConnections);
    }

    URI url() {
        return URI.create("https://127.0.0.1:" + serverSocket.getLocalPort());
    }

    private void acceptConnections() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = connectToNextBackend()) {
            openSockets.add(client);
            openSockets.add(server);
            Thread back = Thread.ofVirtual().start(() -> copy(server, client));
            copy(client, server);
            back.join();
        } catch (IOException | UncheckedIOException e) {
            // The client is disconnected, and reconnects.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            openSockets.removeIf(Socket::isClosed);
        }
    }

    private Socket connectToNextBackend() throws IOException {
        for (int attempts = 0; attempts < backendCount; attempts++) {
            URI server = backendUrls.apply(Math.floorMod(nextIndex.getAndIncrement(), backendCount));
            if (server != null) {
                Socket connection = new Socket();
                try {
                    connection.connect(new InetSocketAddress(server.getHost(), server.getPort()), 1000);
                    return connection;
                } catch (IOException unreachable) {
                    connection.close();
                }
            }
        }
        throw new IOException("no server takes a connection");
    }

    /** Closes both sockets when either is closed. */
    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException cut) {
            // Already closed.
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        for (Socket each : openSockets) {
            each.close();
        }
    }
}

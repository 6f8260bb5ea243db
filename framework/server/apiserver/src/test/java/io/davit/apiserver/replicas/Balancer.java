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

/** A plain TCP balancer: each connection goes to the next server that takes it. */
final class Balancer implements AutoCloseable {

    private final int count;
    private final IntFunction<@Nullable URI> servers;
    private final ServerSocket socket;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger nextIndex = new AtomicInteger();

    /** @param servers by number; null for one that is away */
    Balancer(int count, IntFunction<@Nullable URI> servers) throws IOException {
        this.count = count;
        this.servers = servers;
        this.socket = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("balancer").start(this::accept);
    }

    URI url() {
        return URI.create("https://127.0.0.1:" + socket.getLocalPort());
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = connect()) {
            open.add(client);
            open.add(server);
            Thread back = Thread.ofVirtual().start(() -> copy(server, client));
            copy(client, server);
            back.join();
        } catch (IOException | UncheckedIOException e) {
            // the client is cut off, and comes again
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.removeIf(Socket::isClosed);
        }
    }

    private Socket connect() throws IOException {
        for (int attempts = 0; attempts < count; attempts++) {
            URI server = servers.apply(Math.floorMod(nextIndex.getAndIncrement(), count));
            if (server != null) {
                Socket connection = new Socket();
                try {
                    connection.connect(new InetSocketAddress(server.getHost(), server.getPort()), 1000);
                    return connection;
                } catch (IOException away) {
                    connection.close();
                }
            }
        }
        throw new IOException("no server takes a connection");
    }

    /** Whichever side ends, both do. */
    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException cut) {
            // closed by now
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
        for (Socket each : open) {
            each.close();
        }
    }
}

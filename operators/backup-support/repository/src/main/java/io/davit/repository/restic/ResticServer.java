package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Pem;
import io.davit.pki.ServerIdentity;
import io.davit.repository.chunk.ContentHash;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Serves restic's REST protocol over TLS. It listens only while it has sessions, each time with a new certificate. Thread-safe. */
public final class ResticServer {

    static {
        // The JDK's server has no other configuration. The limits apply to clients without a token, too.
        Map.of(
                        "sun.net.httpserver.nodelay",
                        "true",
                        "sun.net.httpserver.maxReqTime",
                        "600",
                        "sun.net.httpserver.maxRspTime",
                        "600",
                        "sun.net.httpserver.maxReqHeaderSize",
                        "8192",
                        "jdk.httpserver.maxConnections",
                        "256")
                .forEach(System.getProperties()::putIfAbsent);
    }

    private final InetAddress address;
    private final int port;
    private final Clock clock;

    /** Keyed by the hash of the Authorization header, so that the time of a lookup reveals nothing about a token. */
    private final Map<ContentHash, ResticSession> sessions = new ConcurrentHashMap<>();

    private @Nullable HttpsServer server;
    private String caBundle = "";

    /**
     * @param address the local address that data movers connect to
     * @param port zero for any free port
     */
    public ResticServer(InetAddress address, int port, Clock clock) {
        this.address = address;
        this.port = port;
        this.clock = clock;
    }

    /**
     * Serves a view, which is closed with the session.
     *
     * @throws IOException if the port cannot be opened
     */
    public synchronized ResticSession openSession(ResticRepositoryView view) throws IOException {
        String host = address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        if (server == null) {
            try {
                server = startServer();
            } catch (IOException e) {
                view.close();
                throw new IOException(
                        "the operator cannot listen on %s:%d: %s".formatted(host, port, e.getMessage()), e);
            }
        }
        ResticSession session = new ResticSession(
                view,
                "https://" + host + ":" + server.getAddress().getPort() + "/",
                caBundle,
                clock,
                this::removeSession);
        sessions.put(hashAuthorization(session.authorizationHeader()), session);
        return session;
    }

    private HttpsServer startServer() throws IOException {
        ServerIdentity identity =
                ServerIdentity.create("davit-backup", HostNames.of(List.of(address.getHostAddress())), clock);
        caBundle = Pem.certificates(identity.authorities());
        HttpsServer https = HttpsServer.create(new InetSocketAddress(address, port), 0);
        https.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trusting(identity.authorities(), identity.serving())));
        https.setExecutor(Thread::startVirtualThread);
        https.createContext("/", this::handle);
        https.start();
        return https;
    }

    private void handle(HttpExchange exchange) throws IOException {
        ResticSession session = sessions.get(
                hashAuthorization(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))));
        if (session == null) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"davit\"");
            exchange.getResponseHeaders().set("Connection", "close");
            ResticRestHandler.respond(exchange, 401);
        } else {
            session.handle(exchange);
        }
        exchange.close();
    }

    private static ContentHash hashAuthorization(String authorization) {
        return ContentHash.of(authorization.getBytes(UTF_8));
    }

    private synchronized void removeSession(ResticSession session) {
        sessions.values().remove(session);
        if (sessions.isEmpty() && server != null) {
            // Canceled work arrives here interrupted, and the port would then still be open when this returns.
            boolean interrupted = Thread.interrupted();
            server.stop(0);
            server = null;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

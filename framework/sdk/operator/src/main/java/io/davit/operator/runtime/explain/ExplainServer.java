package io.davit.operator.runtime.explain;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.model.internal.Loopback;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.PathSegment;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@link ResourceReport}s on the loopback interface. From outside the pod, only a port forward reaches it, so the
 * API server authenticates and authorizes the caller.
 *
 * <p>A request names the resource's UID. Someone who can make the operator fetch a URL therefore learns nothing about
 * resources that they cannot read.
 *
 * <p>Reviewing the callers' tokens instead would hand those to the operator, and fail for users with client
 * certificates.
 */
public final class ExplainServer implements AutoCloseable {

    /** The label of an operator's pods whose value is the port. */
    public static final String PORT_LABEL = "davit.io/explain-port";

    /** The prefix below which the API server of a standalone application serves the reports of all its replicas. */
    public static final String STANDALONE_PATH = "/davit/application/explain";

    private static final Logger LOG = LoggerFactory.getLogger(ExplainServer.class);
    private static final String PATH_PREFIX = "/resources/";

    private final BiFunction<Key, String, List<ResourceReport>> reports;
    private final ObjectMapper mapper;
    private @Nullable HttpServer server;

    /** @param reports returns the reports about the resource with a key and a UID */
    public ExplainServer(BiFunction<Key, String, List<ResourceReport>> reports, ObjectMapper mapper) {
        this.reports = reports;
        this.mapper = mapper;
    }

    public static String path(Key resource, String uid) {
        return PATH_PREFIX + PathSegment.encode(uid) + "/"
                + (resource.namespace() instanceof String namespace ? PathSegment.encode(namespace) + "/" : "")
                + PathSegment.encode(resource.name());
    }

    /** Starts to listen, and returns the address. A port that is in use does not keep the operators from running. */
    public synchronized Optional<InetSocketAddress> listen(int port) {
        try {
            HttpServer started = HttpServer.create(Loopback.ipv4(port), 0);
            started.createContext(PATH_PREFIX, this::respond);
            started.setExecutor(Thread::startVirtualThread);
            started.start();
            server = started;
            return Optional.of(started.getAddress());
        } catch (IOException e) {
            LOG.warn(
                    "davit explain cannot show reconciles, because port {} is unavailable ({}); change davit.operator.explain-port",
                    port,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the reports as JSON, unless the argument is not a decoded {@link #path}. */
    public Optional<byte[]> reportsAt(String path) throws IOException {
        String[] uidAndKey = path.startsWith(PATH_PREFIX)
                ? path.substring(PATH_PREFIX.length()).split("/", 2)
                : new String[0];
        return uidAndKey.length < 2
                ? Optional.empty()
                : Optional.of(mapper.writeValueAsBytes(reports.apply(Key.parse(uidAndKey[1]), uidAndKey[0])));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestMethod().equals("GET")
                    ? reportsAt(exchange.getRequestURI().getPath()).orElse(null)
                    : null;
            if (body == null) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_REQUEST, -1);
                return;
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.stop(0);
            server = null;
        }
    }
}

package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.status.Statuses;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the console for any cluster on a loopback port. It proxies the requests of a signed-in browser with the
 * credentials of a kubeconfig, or with the token of a user who signed in through an identity provider.
 */
public final class LocalConsole implements AutoCloseable {

    private static final String LOOPBACK_ADDRESS = "127.0.0.1";
    private static final Visitor KUBECONFIG_USER = new Visitor(Caller.of("kubeconfig"), "", Instant.MAX);

    /** Only one sign-in code exists at a time, printed on the user's terminal. It is valid until used. */
    private static final Duration SIGN_IN_CODE_LIFETIME = Duration.ofDays(365);

    private final Store sessionStore = MemoryStore.create();
    private final ConsoleRoutes routes;
    private final ClusterProxy clusterProxy;
    private final DisposableServer server;
    private final Consumer<String> onNewSignInCode;

    /**
     * A cluster that is reached directly, with a client certificate or a token.
     *
     * @param tls null for plain HTTP
     * @param token called for each request and may block; returns an empty string if there is no token
     */
    public record DirectUpstream(URI server, @Nullable SSLContext tls, Supplier<String> token) implements Upstream {

        @Override
        public RequestCredentials credentials() {
            String now = token.get();
            return new RequestCredentials(
                    tls, now.isEmpty() ? Map.of() : Map.of("Authorization", List.of("Bearer " + now)), () -> {});
        }
    }

    /**
     * Starts the server.
     *
     * @param port 0 picks a free port
     * @param nextCode receives a new sign-in code whenever one has been used
     */
    public LocalConsole(Upstream cluster, int port, QueryHandler queryHandler, Consumer<String> nextCode) {
        this(cluster, port, queryHandler, nextCode, null);
    }

    private LocalConsole(
            Upstream cluster,
            int port,
            QueryHandler queryHandler,
            Consumer<String> onNewSignInCode,
            @Nullable IdentityProvider provider) {
        this.onNewSignInCode = onNewSignInCode;
        String id = port == 0 ? RandomSecrets.newToken() : Integer.toString(port);
        ConsoleStorage storage = new ConsoleStorage(sessionStore, RandomSecrets.sha256Hex(id), Clock.systemUTC());
        this.routes = new ConsoleRoutes(
                new LoopbackBackend(queryHandler), provider, List.of(), false, SIGN_IN_CODE_LIFETIME, storage);
        this.clusterProxy = new ClusterProxy(cluster);
        this.server = HttpServer.create()
                .host(LOOPBACK_ADDRESS)
                .port(port)
                .handle(this::handle)
                .bindNow();
    }

    /**
     * Starts a server whose users sign in through an identity provider, and reach the cluster with their own token.
     *
     * @param cluster must have no credentials, because a client certificate takes precedence over a token
     * @param port 0 picks a free port
     */
    public static LocalConsole startWithIdentityProvider(
            Upstream cluster, int port, QueryHandler queryHandler, IdentityProvider provider) {
        return new LocalConsole(cluster, port, queryHandler, unused -> {}, provider);
    }

    public URI url() {
        return URI.create("http://" + LOOPBACK_ADDRESS + ":" + server.port() + ConsoleRoutes.ROOT_PATH);
    }

    /** Returns the URI to which an identity provider redirects the browser. */
    public URI redirectUri() {
        return url().resolve(LoginRoutes.CALLBACK_PATH);
    }

    /** Returns a new one-time sign-in code. */
    public String createSignInCode() {
        return routes.createSignInCode(Session.of(KUBECONFIG_USER));
    }

    private Mono<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        // The cluster authorizes each request once, as it does for kubectl with the same credentials.
        Visit visit = new Visit(request.uri(), request, response, Mono.empty(), Mono.just(true));
        if (visit.target().equals("/")) {
            return Responses.redirect(visit, ConsoleRoutes.ROOT_PATH);
        }
        Mono<Void> handled = routes.handle(visit);
        if (handled != null) {
            return handled;
        }
        return Mono.justOrEmpty(routes.sessions().extractSecret(visit))
                .doOnNext(secret -> routes.disconnectWhenAccessEnds(visit, secret))
                .flatMap(secret -> routes.findSessionUser(visit, secret))
                .switchIfEmpty(Mono.error(Statuses::unauthorized))
                .onErrorResume(
                        ApiException.class,
                        failure -> Responses.sendError(visit, failure).then(Mono.empty()))
                .flatMap(user -> clusterProxy.forward(visit, user.token()));
    }

    @Override
    public void close() {
        server.disposeNow();
        clusterProxy.close();
        sessionStore.close();
    }

    private final class LoopbackBackend implements ConsoleRoutes.Backend {

        private final QueryHandler queryHandler;

        LoopbackBackend(QueryHandler queryHandler) {
            this.queryHandler = queryHandler;
        }

        @Override
        public ObjectNode consoleInfo() {
            return Json.object().put("local", true).put("explains", queryHandler.explains());
        }

        @Override
        public Mono<Visitor> findSessionUser(Visit visit, Visitor ofSession) {
            return Mono.just(ofSession);
        }

        @Override
        public void onCodeRedeemed() {
            onNewSignInCode.accept(createSignInCode());
        }

        @Override
        public JsonNode handle(String topic, Query query, Visitor visitor) {
            return queryHandler.handle(topic, query, visitor);
        }
    }
}

package io.davit.console;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.AuthenticationManagerAdapter;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.status.Statuses;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the console on the API server's port. Its requests pass authentication, audit and authorization like those of
 * any client.
 */
public final class Console implements Frontend, Authenticator {

    public static final String PATH = ConsoleRoutes.ROOT_PATH;

    /**
     * The path to which an authenticated client POSTs for a one-time {@code code} that signs a browser in as that
     * client.
     */
    public static final String SIGN_IN_CODE_PATH = PATH + "code";

    public static final Duration SIGN_IN_CODE_LIFETIME = Duration.ofMinutes(2);

    private final ConsoleRoutes routes;

    /** The users of the queries in progress, by the token with which each query calls the API. */
    private final Map<String, Caller> queryUsers = new ConcurrentHashMap<>();

    private Console(DavitServerOptions options, QueryHandler queryHandler, @Nullable IdentityProvider provider) {
        boolean hasPasswords =
                options.authenticators().stream().anyMatch(AuthenticationManagerAdapter.class::isInstance);
        this.routes = new ConsoleRoutes(
                new EmbeddedBackend(queryHandler, hasPasswords, queryUsers),
                provider,
                options.authenticators(),
                true,
                SIGN_IN_CODE_LIFETIME,
                new ConsoleStorage(options.store(), clusterId(options), options.clock()));
    }

    /** Removing a CA invalidates its client certificates, so it must also end the sessions that they started. */
    private static String clusterId(DavitServerOptions options) {
        return Stream.concat(Stream.of(options.keyring().authority()), options.clientAuthorities().stream())
                .map(ca -> RandomSecrets.sha256Hex(ca.getPublicKey().getEncoded()))
                .sorted()
                .reduce((one, other) -> RandomSecrets.sha256Hex(one + other))
                .orElseThrow();
    }

    /** Returns the server options with the console added. */
    public static DavitServerOptions addTo(DavitServerOptions options, QueryHandler queryHandler) {
        return addTo(options, queryHandler, null);
    }

    /** Returns the server options with the console added, whose users can also sign in through the given provider. */
    public static DavitServerOptions addTo(
            DavitServerOptions options, QueryHandler queryHandler, @Nullable IdentityProvider provider) {
        Console console = new Console(options, queryHandler, provider);
        // first, so that a session secret is never sent to a token webhook
        List<Authenticator> all = new ArrayList<>(List.of(console));
        all.addAll(options.authenticators());
        return options.withFrontend(console).withAuthenticators(all);
    }

    @Override
    public @Nullable Mono<Void> answer(Visit visit) {
        return routes.handle(visit);
    }

    @Override
    public @Nullable Mono<Void> beforeApiRequest(Visit visit) {
        Optional<String> secret = routes.sessions().extractSecret(visit);
        if (secret.isEmpty()) {
            return null;
        }
        // keeps nginx from buffering watches and logs
        visit.response().header("X-Accel-Buffering", "no");
        routes.disconnectWhenAccessEnds(visit, secret.get());
        return routes.applySessionToken(visit, secret.get())
                .switchIfEmpty(Mono.error(Statuses::unauthorized))
                .then();
    }

    @Override
    public boolean waits(Credentials credentials) {
        return SessionManager.isSessionSecret(credentials.token());
    }

    /** Authenticates sessions that have no token, such as those of a client certificate or a password. */
    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (!SessionManager.isSessionSecret(credentials.token())) {
            return null;
        }
        Caller queryUser = queryUsers.get(credentials.token());
        return queryUser != null
                ? Identity.of(queryUser)
                : routes.sessions().identify(credentials.token()).orElse(null);
    }

    private record EmbeddedBackend(QueryHandler queryHandler, boolean hasPasswords, Map<String, Caller> queryUsers)
            implements ConsoleRoutes.Backend {

        @Override
        public ObjectNode consoleInfo() {
            return Json.object()
                    .put("local", false)
                    .put("explains", queryHandler.explains())
                    .put("application", queryHandler.isApplication())
                    .put("passwords", hasPasswords);
        }

        @Override
        public Mono<Visitor> findSessionUser(Visit visit, Visitor sessionVisitor) {
            return visit.visitor();
        }

        /** Gives the query a token of its own, because the session of a proxy's user is not valid without the proxy. */
        @Override
        public JsonNode handle(String topic, Query query, Visitor visitor) {
            String token = SessionManager.newSecret();
            queryUsers.put(token, visitor.caller());
            try {
                return queryHandler.handle(topic, query, new Visitor(visitor.caller(), token, visitor.notAfter()));
            } finally {
                queryUsers.remove(token);
            }
        }
    }
}

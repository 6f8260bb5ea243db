package io.davit.console;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.status.Statuses;
import io.davit.model.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    private Console(QueryHandler queryHandler, @Nullable IdentityProvider provider, ConsoleStorage storage) {
        this.routes =
                new ConsoleRoutes(new EmbeddedBackend(queryHandler), provider, true, SIGN_IN_CODE_LIFETIME, storage);
    }

    /** Returns the server options with the console added. */
    public static DavitServerOptions addTo(DavitServerOptions options, QueryHandler queryHandler) {
        return addTo(options, queryHandler, null);
    }

    /** Returns the server options with the console added, whose users can also sign in through the given provider. */
    public static DavitServerOptions addTo(
            DavitServerOptions options, QueryHandler queryHandler, @Nullable IdentityProvider provider) {
        // A new CA invalidates all client certificates, so it must also end the sessions that they started.
        String clusterId = RandomSecrets.sha256Hex(
                options.keyring().authority().getPublicKey().getEncoded());
        Console console =
                new Console(queryHandler, provider, new ConsoleStorage(options.store(), clusterId, options.clock()));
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
        return routes.applySessionToken(visit, secret.get())
                .switchIfEmpty(Mono.error(Statuses::unauthorized))
                .then();
    }

    @Override
    public boolean waits(Credentials credentials) {
        return SessionManager.isSessionSecret(credentials.token());
    }

    /** Authenticates sessions that have no token, such as those of a client certificate. */
    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (!SessionManager.isSessionSecret(credentials.token())) {
            return null;
        }
        return routes.sessions()
                .findUser(credentials.token())
                .filter(visitor -> visitor.token().isEmpty())
                .map(visitor -> Identity.of(visitor.caller()))
                .orElse(null);
    }

    private record EmbeddedBackend(QueryHandler queryHandler) implements ConsoleRoutes.Backend {

        @Override
        public ObjectNode consoleInfo() {
            return Json.object().put("local", false).put("explains", queryHandler.explains());
        }

        @Override
        public Mono<Visitor> findSessionUser(Visit visit, Visitor sessionVisitor) {
            return visit.visitor();
        }

        @Override
        public JsonNode handle(String topic, Query query, Visitor visitor) {
            return queryHandler.handle(topic, query, visitor);
        }
    }
}

package io.davit.console;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.status.Statuses;
import io.davit.model.json.Json;
import java.time.Clock;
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

    public static final String PATH = ConsoleRoutes.ROOT;

    /**
     * The path to which an authenticated client POSTs for a one-time {@code code} that signs a browser in as that
     * client.
     */
    public static final String CODE_PATH = PATH + "code";

    public static final Duration CODE_LIFETIME = Duration.ofMinutes(2);

    private final ConsoleRoutes routes;

    private Console(QueryHandler queryHandler, @Nullable IdentityProvider provider, Clock clock) {
        this.routes = new ConsoleRoutes(new OnServer(queryHandler), provider, true, CODE_LIFETIME, clock);
    }

    /** Returns the server options with the console added. */
    public static DavitServerOptions addTo(DavitServerOptions options, QueryHandler queryHandler) {
        return addTo(options, queryHandler, null);
    }

    /** Returns the server options with the console added, whose users can also sign in through the given provider. */
    public static DavitServerOptions addTo(
            DavitServerOptions options, QueryHandler queryHandler, @Nullable IdentityProvider provider) {
        Console console = new Console(queryHandler, provider, options.clock());
        // first, so that a session secret is never sent to a token webhook
        List<Authenticator> all = new ArrayList<>(List.of(console));
        all.addAll(options.authenticators());
        return options.withFrontend(console).withAuthenticators(all);
    }

    @Override
    public @Nullable Mono<Void> answer(Visit visit) {
        Mono<Void> own = routes.answer(visit);
        if (own != null) {
            return own;
        }
        Optional<String> secret = routes.sessions().extract(visit);
        return secret.isEmpty() || routes.authorize(visit, secret.get())
                ? null
                : Responses.refuse(visit, Statuses.unauthorized());
    }

    @Override
    public boolean waits(Credentials shown) {
        return routes.sessions().find(shown.token()).map(Session::login).isPresent();
    }

    /** Authenticates sessions that were created without a token: with a client certificate or an identity provider. */
    @Override
    public @Nullable Identity identify(Credentials shown) {
        return routes.sessions()
                .find(shown.token())
                .filter(session -> session.visitor().token().isEmpty())
                .flatMap(unused -> routes.sessions().user(shown.token()))
                .map(visitor -> Identity.of(visitor.caller()))
                .orElse(null);
    }

    private record OnServer(QueryHandler answers) implements ConsoleRoutes.Host {

        @Override
        public ObjectNode describe() {
            return Json.object().put("local", false);
        }

        @Override
        public Mono<Visitor> visitor(Visit visit, String secret) {
            return visit.visitor();
        }

        @Override
        public JsonNode answer(String topic, Query query, Visitor visitor) {
            return answers.answer(topic, query, visitor);
        }
    }
}

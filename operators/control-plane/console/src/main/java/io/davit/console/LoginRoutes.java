package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.IdentityProvider.Login;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/**
 * Handles the requests of a login through an {@link IdentityProvider}.
 *
 * <p>The provider redirects the browser to the page, which then completes the login with a same-origin request. So the
 * cookie can stay {@code SameSite=Strict}, and the session key never appears in a URL.
 */
final class LoginRoutes {

    /** The redirect URI, relative to the console's root. It serves the page. */
    static final String CALLBACK = "callback";

    private static final String PENDING_HEADER = "Davit-Console-Login";
    private static final String RESPONSE_HEADER = "Davit-Console-Callback";

    /** Unauthenticated clients can start logins, and each calls the provider. */
    private static final int CALLS_AT_ONCE = 32;

    private final Semaphore calls = new Semaphore(CALLS_AT_ONCE);
    private final IdentityProvider provider;
    private final String scheme;

    /** @param secure whether the page is served over TLS */
    LoginRoutes(IdentityProvider provider, boolean secure) {
        this.provider = provider;
        this.scheme = secure ? "https://" : "http://";
    }

    String providerName() {
        return provider.name();
    }

    /** Returns the URL of the console, as the browser reaches it. */
    private String consoleUrl(Visit visit) {
        return scheme + visit.request().requestHeaders().get(HttpHeaderNames.HOST, "") + ConsoleRoutes.ROOT;
    }

    Mono<JsonNode> start(Visit visit) {
        return callProvider(visit, () -> provider.start(consoleUrl(visit) + CALLBACK))
                .map(redirect ->
                        Json.object().put("location", redirect.location()).put("pending", redirect.pending()));
    }

    Mono<Session> complete(Visit visit) {
        HttpHeaders headers = visit.request().requestHeaders();
        return callProvider(visit, () -> {
            Login login = provider.complete(headers.get(PENDING_HEADER, ""), Query.parse(headers.get(RESPONSE_HEADER)));
            Caller user = login.user()
                    .map(Visitor::caller)
                    .orElseThrow(() -> new ApiException(Reason.UNAUTHORIZED, "the login has already expired"));
            return new Session(new Visitor(user, "", Instant.MAX), login);
        });
    }

    /** Returns where to send the browser, if it has to visit the provider to sign out there, too. */
    Mono<Optional<String>> end(Visit visit, Login login) {
        return ConsoleRoutes.blocking(() -> login.end(consoleUrl(visit)));
    }

    /** Rejects a browser that is authenticated without a session: it would act as another user than it signs in as. */
    private <T> Mono<T> callProvider(Visit visit, Callable<T> call) {
        return visit.visitor()
                .flatMap(known -> Mono.<T>error(new ApiException(
                        Reason.CONFLICT,
                        "a client certificate or proxy already authenticates this browser as "
                                + Json.quote(known.caller().name()) + ", which takes precedence")))
                .switchIfEmpty(ConsoleRoutes.limited(calls, call));
    }
}

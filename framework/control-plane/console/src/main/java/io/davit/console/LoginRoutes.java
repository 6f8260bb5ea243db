package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.IdentityProvider.Redirect;
import io.davit.console.IdentityProvider.Tokens;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the requests of a login through an {@link IdentityProvider}.
 *
 * <p>The provider redirects the browser to the page, which then completes the login with a same-origin request. So the
 * cookie can stay {@code SameSite=Strict}, and the session key never appears in a URL.
 *
 * <p>Spring Security's {@code oauth2Login()} does not fit, because it keeps a login in a session that a cookie alone
 * identifies, and {@code davit console} has no application context.
 */
final class LoginRoutes {

    /** The redirect URI, relative to the console's root. It serves the page. */
    static final String CALLBACK_PATH = "callback";

    private static final String PENDING_LOGIN_HEADER = "Davit-Console-Login";
    private static final String CALLBACK_QUERY_HEADER = "Davit-Console-Callback";

    /** Unauthenticated clients can start logins, and each calls the provider. */
    private static final int MAX_CONCURRENT_PROVIDER_CALLS = 32;

    private final Semaphore callPermits = new Semaphore(MAX_CONCURRENT_PROVIDER_CALLS);
    private final IdentityProvider provider;
    private final SessionManager sessions;
    private final PendingLoginEncryptor pendingLogins;
    private final Clock clock;
    private final String scheme;

    /** @param secure whether the page is served over TLS */
    LoginRoutes(IdentityProvider provider, SessionManager sessions, ConsoleStorage storage, boolean secure) {
        this.sessions = sessions;
        this.pendingLogins = new PendingLoginEncryptor(storage);
        this.clock = storage.clock();
        this.provider = provider;
        this.scheme = secure ? "https://" : "http://";
    }

    String providerName() {
        return provider.name();
    }

    /** Returns the URL of the console, as the browser reaches it. A proxy may have changed the scheme and the host. */
    private String consoleUrl(Visit visit) {
        HttpHeaders headers = visit.request().requestHeaders();
        String origin = headers.get(HttpHeaderNames.ORIGIN, "");
        return (origin.contains("://") ? origin : scheme + CsrfCheck.externalHost(headers)) + ConsoleRoutes.ROOT_PATH;
    }

    Mono<JsonNode> startLogin(Visit visit, boolean silent) {
        return callProvider(visit, () -> toJson(provider.startLogin(consoleUrl(visit) + CALLBACK_PATH, silent)));
    }

    Mono<JsonNode> completeLogin(Visit visit) {
        HttpHeaders headers = visit.request().requestHeaders();
        return callProvider(visit, () -> {
            String pending = pendingLogins.decrypt(headers.get(PENDING_LOGIN_HEADER, ""));
            return switch (provider.completeLogin(pending, Query.parse(headers.get(CALLBACK_QUERY_HEADER)))) {
                case Redirect retry -> toJson(retry);
                case Tokens tokens -> startSession(visit, tokens);
            };
        });
    }

    private JsonNode toJson(Redirect redirect) {
        return Json.object()
                .put("location", redirect.location())
                .put("pending", pendingLogins.encrypt(redirect.pending()));
    }

    /** Without a refresh token, the page has to renew a login that ends after {@code expiresIn} seconds or later. */
    private JsonNode startSession(Visit visit, Tokens tokens) {
        ObjectNode response = sessions.create(
                visit,
                Session.of(new Visitor(provider.authenticate(tokens), "", Instant.MAX))
                        .with(tokens, clock.instant()));
        return tokens.refreshToken().isEmpty()
                ? response.put(
                        "expiresIn",
                        Math.min(
                                Duration.between(clock.instant(), tokens.expiry())
                                        .toSeconds(),
                                TokenRefresher.CONFIRMATION_INTERVAL.toSeconds()))
                : response;
    }

    /** Returns where to send the browser, if it has to visit the provider to sign out there, too. Blocks. */
    Optional<String> endSession(Visit visit, Tokens tokens) {
        provider.revoke(tokens);
        return provider.logoutUrl(tokens, consoleUrl(visit));
    }

    /** Rejects a browser that is authenticated without a session: it would act as another user than it signs in as. */
    private <T> Mono<T> callProvider(Visit visit, Callable<T> call) {
        return visit.visitor()
                .flatMap(visitor -> Mono.<T>error(new ApiException(
                        Reason.CONFLICT,
                        "a client certificate or proxy already authenticates this browser as "
                                + Json.quote(visitor.caller().name()) + ", which takes precedence")))
                .switchIfEmpty(ConsoleRoutes.runWithPermit(callPermits, call));
    }
}

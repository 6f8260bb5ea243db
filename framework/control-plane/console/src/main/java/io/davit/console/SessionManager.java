package io.davit.console;

import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.security.SavedCredentials;
import io.davit.console.ExpiringSecretStore.StoredSession;
import io.davit.model.json.Json;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Manages browser sessions. A session secret has two halves, and both are required.
 *
 * <p>One is an HttpOnly cookie. The other is a key that the page sends in a header, which other sites cannot do. A
 * cookie alone is not enough: browsers send it to every port of the host, and so to any other server on localhost.
 */
final class SessionManager {

    static final Duration SESSION_LIFETIME = Duration.ofHours(12);
    static final String SESSION_KEY_HEADER = "Davit-Console-Key";

    /** Carries the key as a subprotocol, because browsers cannot set other headers on a WebSocket. */
    private static final String KEY_SUBPROTOCOL_PREFIX = "key.console.davit.io.";

    private static final Logger LOG = LoggerFactory.getLogger(SessionManager.class);
    private static final String TOKEN_PREFIX = "davit-console.";

    private final ExpiringSecretStore store;
    private final Optional<TokenRefresher> refresher;
    private final List<Authenticator> authenticators;
    private final boolean secure;

    /** Differs between clusters, so that consoles on the same host do not conflict. */
    private final String cookieName;

    /**
     * @param authenticators verify credentials other than tokens and certificates
     * @param secure whether the page is served over TLS
     */
    SessionManager(
            ConsoleStorage storage,
            @Nullable IdentityProvider provider,
            List<Authenticator> authenticators,
            boolean secure) {
        this.authenticators = authenticators;
        this.store = new ExpiringSecretStore(storage, "sessions", SESSION_LIFETIME);
        this.refresher = Optional.ofNullable(provider).map(each -> new TokenRefresher(store, each, storage.clock()));
        this.cookieName = (secure ? "__Host-" : "") + "davit-console-"
                + storage.clusterId().substring(0, 8);
        this.secure = secure;
    }

    /** Returns the session for an authenticated request, with what is needed to verify its user again. Blocks. */
    Session sessionOf(Visit visit, Visitor visitor) {
        Session session = Session.of(visitor);
        if (session.hasToken() || session.hasCertificate()) {
            return session;
        }
        Session saved = session.with(SavedCredentials.of(visit));
        return verifyCredentials(saved).isPresent() ? saved : session;
    }

    /** Creates a session, sets its cookie and returns the response with its key. Blocks. */
    ObjectNode create(Visit visit, Session session) {
        String cookie = RandomSecrets.newToken();
        String key = RandomSecrets.newToken();
        store.add(TOKEN_PREFIX + cookie + "." + key, session);
        setCookie(visit, cookie, "");
        LOG.info("signed in to the console user={}", session.visitor().caller().name());
        return Json.object().put("key", key);
    }

    /** Ends a session and deletes its cookie. Returns empty if there is no such session. Blocks. */
    Optional<Session> invalidate(Visit visit, String secret) {
        Optional<Session> removed = store.consume(secret);
        removed.ifPresent(unused -> setCookie(visit, "", "; Max-Age=0"));
        return removed;
    }

    /**
     * Removes both halves of the secret from a request, so that they never reach a pod or an extension server. Returns
     * empty unless the console sent the request.
     */
    Optional<String> extractSecret(Visit visit) {
        HttpHeaders headers = visit.request().requestHeaders();
        String key = headers.get(SESSION_KEY_HEADER);
        if (key == null) {
            key = extractKeyFromSubprotocol(headers);
        }
        if (key.isEmpty()) {
            return Optional.empty();
        }
        String cookie = headers.getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(each -> each.name().equals(cookieName))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
        headers.remove(SESSION_KEY_HEADER).remove(HttpHeaderNames.COOKIE);
        return Optional.of(TOKEN_PREFIX + cookie + "." + key);
    }

    /** Returns a random token that has the form of a session secret, but no session. */
    static String newSecret() {
        return TOKEN_PREFIX + RandomSecrets.newToken();
    }

    /** Returns whether a bearer token has the form of a session secret. */
    static boolean isSessionSecret(String token) {
        return token.startsWith(TOKEN_PREFIX);
    }

    /**
     * Returns the session's current user, or empty if it has ended. Blocks.
     *
     * @throws io.davit.model.error.ApiException if the session's identity provider is unavailable
     */
    Optional<Visitor> findUser(String secret) {
        return store.find(secret)
                .flatMap(stored -> stored.session().tokens() == null
                        ? Optional.of(stored.session().visitor())
                        : refresher.flatMap(each -> each.resolveUser(secret, stored)));
    }

    /**
     * Returns the current identity of a session without a token. A session whose credentials are rejected ends, so that
     * an old password does not lock the account. Blocks.
     */
    Optional<Identity> identify(String secret) {
        Session session = store.find(secret).map(StoredSession::session).orElse(null);
        if (session == null || session.hasToken() || session.dependsOnProxy()) {
            return Optional.empty();
        }
        if (session.hasCertificate()) {
            return Optional.of(Identity.of(session.visitor().caller()));
        }
        Optional<Identity> identity = verifyCredentials(session);
        if (identity.isEmpty() && store.consume(secret).isPresent()) {
            LOG.info(
                    "ended a console session whose credentials were rejected user={}",
                    session.visitor().caller().name());
        }
        return identity;
    }

    private Optional<Identity> verifyCredentials(Session session) {
        return Optional.ofNullable(session.credentials())
                .map(credentials -> credentials.verify(authenticators))
                .filter(identity -> identity.caller()
                        .name()
                        .equals(session.visitor().caller().name()));
    }

    private static String extractKeyFromSubprotocol(HttpHeaders headers) {
        String offered = headers.get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL);
        if (offered == null || !offered.contains(KEY_SUBPROTOCOL_PREFIX)) {
            return "";
        }
        List<String> all = Arrays.stream(offered.split(",")).map(String::strip).toList();
        List<String> others = all.stream()
                .filter(each -> !each.startsWith(KEY_SUBPROTOCOL_PREFIX))
                .toList();
        headers.set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, String.join(", ", others));
        return all.stream()
                .filter(each -> each.startsWith(KEY_SUBPROTOCOL_PREFIX))
                .map(each -> each.substring(KEY_SUBPROTOCOL_PREFIX.length()))
                .findFirst()
                .orElse("");
    }

    private void setCookie(Visit visit, String value, String extraAttributes) {
        visit.response()
                .header(
                        HttpHeaderNames.SET_COOKIE,
                        cookieName + "=" + value + "; Path=/; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : "")
                                + extraAttributes);
    }
}

package io.davit.console;

import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Manages browser sessions. A session secret has two halves, and both are required.
 *
 * <p>One is an HttpOnly cookie. The other is a key that the page sends in a header, which other sites cannot do. A
 * cookie alone is not enough: browsers send it to every port of the host, and so to any other server on localhost.
 */
final class Sessions {

    static final Duration LIFETIME = Duration.ofHours(12);
    static final String KEY_HEADER = "Davit-Console-Key";

    /** Carries the key as a subprotocol, because browsers cannot set other headers on a WebSocket. */
    private static final String KEY_PROTOCOL = "key.console.davit.io.";

    private static final String TOKEN = "davit-console.";

    private final ExpiringSecretStore store;
    private final boolean secure;

    /** @param secure whether the page is served over TLS */
    Sessions(boolean secure, Clock clock) {
        this.store = new ExpiringSecretStore(LIFETIME, clock);
        this.secure = secure;
    }

    /** Creates a session, sets its cookie and returns its key. */
    String begin(Visit visit, Session session) {
        String cookie = RandomSecrets.token();
        String key = RandomSecrets.token();
        store.add(TOKEN + cookie + "." + key, session);
        setCookie(visit, cookie, "");
        return key;
    }

    /** Ends a session and deletes its cookie. Returns empty if there is no such session. */
    Optional<Session> end(Visit visit, String secret) {
        Optional<Session> ended = store.take(secret);
        ended.ifPresent(unused -> setCookie(visit, "", "; Max-Age=0"));
        return ended;
    }

    /**
     * Removes both halves of the secret from a request, so that they never reach a pod or an extension server. Returns
     * empty unless the console sent the request.
     */
    Optional<String> extract(Visit visit) {
        HttpHeaders headers = visit.request().requestHeaders();
        String key = headers.get(KEY_HEADER);
        if (key == null) {
            key = extractProtocol(headers);
        }
        if (key.isEmpty()) {
            return Optional.empty();
        }
        String name = cookieName(visit);
        String cookie = headers.getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(each -> each.name().equals(name))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
        headers.remove(KEY_HEADER).remove(HttpHeaderNames.COOKIE);
        return Optional.of(TOKEN + cookie + "." + key);
    }

    Optional<Session> find(String secret) {
        return secret.startsWith(TOKEN) ? store.find(secret) : Optional.empty();
    }

    /** Returns the session's current user. May block to renew a login, and ends the session if that fails. */
    Optional<Visitor> user(String secret) {
        return find(secret).flatMap(session -> {
            Optional<Visitor> user = session.user();
            if (user.isEmpty()) {
                store.take(secret);
            }
            return user;
        });
    }

    private static String extractProtocol(HttpHeaders headers) {
        String offered = headers.get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL);
        if (offered == null || !offered.contains(KEY_PROTOCOL)) {
            return "";
        }
        List<String> all = Arrays.stream(offered.split(",")).map(String::strip).toList();
        List<String> others =
                all.stream().filter(each -> !each.startsWith(KEY_PROTOCOL)).toList();
        headers.set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, String.join(", ", others));
        return all.stream()
                .filter(each -> each.startsWith(KEY_PROTOCOL))
                .map(each -> each.substring(KEY_PROTOCOL.length()))
                .findFirst()
                .orElse("");
    }

    private void setCookie(Visit visit, String value, String more) {
        visit.response()
                .header(
                        HttpHeaderNames.SET_COOKIE,
                        cookieName(visit) + "=" + value + "; Path=/; HttpOnly; SameSite=Strict"
                                + (secure ? "; Secure" : "") + more);
    }

    /** Returns a per-port cookie name, so that consoles on the same host do not conflict. */
    private String cookieName(Visit visit) {
        return (secure ? "__Host-" : "") + "davit-console-" + visit.request().hostPort();
    }
}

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
 * Who is signed in. A session's secret has two halves, and neither is of use alone.
 *
 * <p>One is a cookie that scripts cannot read. The other is a key that the page sends in a header, which other sites cannot. A cookie alone would not
 * do: browsers send it to every port of the host, so to any other server on localhost.
 */
final class Sessions {

    static final Duration LIFETIME = Duration.ofHours(12);
    static final String KEY_HEADER = "Davit-Console-Key";

    /** A WebSocket can have no other header than its protocols. */
    private static final String KEY_PROTOCOL = "key.console.davit.io.";

    private static final String TOKEN = "davit-console.";

    private final Grants grants;
    private final boolean secure;

    /** @param secure whether the page is served over TLS */
    Sessions(boolean secure, Clock clock) {
        this.grants = new Grants(LIFETIME, clock);
        this.secure = secure;
    }

    /** Sets the cookie of a new session, and returns its key. */
    String begin(Visit visit, Visitor visitor) {
        String cookie = Secrets.token();
        String key = Secrets.token();
        grants.add(TOKEN + cookie + "." + key, visitor);
        setCookie(visit, cookie, "");
        return key;
    }

    void end(Visit visit, String secret) {
        if (grants.take(secret).isPresent()) {
            setCookie(visit, "", "; Max-Age=0");
        }
    }

    /** Takes both halves out of a request, so that they reach no pod or extension server. Empty unless the page has sent it. */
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

    Optional<Visitor> find(String secret) {
        return secret.startsWith(TOKEN) ? grants.find(secret) : Optional.empty();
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

    /** Consoles on different ports of a host keep out of each other's way. */
    private String cookieName(Visit visit) {
        return (secure ? "__Host-" : "") + "davit-console-" + visit.request().hostPort();
    }
}

package io.davit.console;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The API server to which a {@link LocalConsole} forwards requests. */
public interface Upstream {

    /**
     * The credentials for one request.
     *
     * @param tls null for plain HTTP; another instance opens new connections
     * @param headers authenticate the request, and name the identity to impersonate
     * @param onUnauthorized called after a 401 response; must not block
     */
    record RequestCredentials(@Nullable SSLContext tls, Map<String, List<String>> headers, Runnable onUnauthorized) {

        RequestCredentials withToken(String token) {
            Map<String, List<String>> all = new HashMap<>(headers);
            all.put("Authorization", List.of("Bearer " + token));
            return new RequestCredentials(tls, all, () -> {});
        }

        @Override
        public String toString() {
            return "RequestCredentials[redacted]";
        }
    }

    URI server();

    /** Returns an {@code http} or {@code socks5} URL with a port, or null to connect directly. */
    default @Nullable URI proxyUrl() {
        return null;
    }

    /** Called for each request. May block. */
    RequestCredentials credentials();
}

package io.davit.apiserver.webhook;

import io.davit.pki.Credential;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The server's client credentials for webhooks, by host pattern: {@code name.namespace.svc}, {@code *.example.com}, or
 * {@code *} as the fallback. A pattern may end with a port such as {@code :8443}; the default is 443.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#authenticate-apiservers">Authenticate
 *     API servers</a>
 */
public record WebhookUsers(Map<String, User> users) {

    public static final WebhookUsers NONE = new WebhookUsers(Map.of());

    private static final int HTTPS_PORT = 443;

    /**
     * The credentials for one pattern.
     *
     * @param certificate null for none
     * @param authorization the {@code Authorization} header; empty for none
     */
    public record User(@Nullable Credential certificate, String authorization) {

        static final User ANONYMOUS = new User(null, "");

        /** Omits the credentials. */
        @Override
        public String toString() {
            return "User";
        }
    }

    public WebhookUsers {
        users = Map.copyOf(users);
    }

    /** Returns the credentials of the most specific matching pattern. */
    User userFor(String host, int port) {
        List<String> names = new ArrayList<>(candidateHostPatterns(host + ":" + port));
        if (port == HTTPS_PORT) {
            names.addAll(candidateHostPatterns(host));
        }
        names.add("*");
        for (String name : names) {
            User user = users.get(name);
            if (user != null) {
                return user;
            }
        }
        return User.ANONYMOUS;
    }

    private static List<String> candidateHostPatterns(String server) {
        List<String> names = new ArrayList<>(List.of(server));
        for (int dot = server.indexOf('.'); dot >= 0; dot = server.indexOf('.', dot + 1)) {
            names.add("*" + server.substring(dot));
        }
        return names;
    }
}

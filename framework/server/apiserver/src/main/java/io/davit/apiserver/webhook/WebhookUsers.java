package io.davit.apiserver.webhook;

import io.davit.pki.Credential;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who the server is to webhooks, by the names of their servers: {@code name.namespace.svc}, {@code *.example.com}, {@code *} for all others. A name may
 * end with a port, such as {@code :8443}; without one it is for port 443.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#authenticate-apiservers">Authenticate API
 *     servers</a>
 */
public record WebhookUsers(Map<String, User> users) {

    public static final WebhookUsers NONE = new WebhookUsers(Map.of());

    private static final int HTTPS = 443;

    /**
     * What is shown.
     *
     * @param certificate null for none
     * @param authorization the header; empty for none
     */
    public record User(@Nullable Credential certificate, String authorization) {

        static final User NOBODY = new User(null, "");

        /** Never shows what it holds. */
        @Override
        public String toString() {
            return "User";
        }
    }

    public WebhookUsers {
        users = Map.copyOf(users);
    }

    /** The user for a server: the name that says most of it counts. */
    User of(String host, int port) {
        List<String> names = new ArrayList<>(names(host + ":" + port));
        if (port == HTTPS) {
            names.addAll(names(host));
        }
        names.add("*");
        for (String name : names) {
            User user = users.get(name);
            if (user != null) {
                return user;
            }
        }
        return User.NOBODY;
    }

    private static List<String> names(String server) {
        List<String> names = new ArrayList<>(List.of(server));
        for (int dot = server.indexOf('.'); dot >= 0; dot = server.indexOf('.', dot + 1)) {
            names.add("*" + server.substring(dot));
        }
        return names;
    }
}

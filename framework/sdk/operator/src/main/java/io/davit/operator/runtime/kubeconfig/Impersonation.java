package io.davit.operator.runtime.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The identity to impersonate.
 *
 * @param user empty for no impersonation
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation">User
 *     impersonation</a>
 */
public record Impersonation(String user, String uid, List<String> groups, Map<String, List<String>> extra) {

    private static final String UID_HEADER = "Impersonate-Uid";

    public boolean isEmpty() {
        return user.isEmpty() && uid.isEmpty() && groups.isEmpty() && extra.isEmpty();
    }

    Map<String, List<String>> headers() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        if (!user.isEmpty()) {
            headers.put("Impersonate-User", List.of(user));
        }
        if (!uid.isEmpty()) {
            headers.put(UID_HEADER, List.of(uid));
        }
        if (!groups.isEmpty()) {
            headers.put("Impersonate-Group", groups);
        }
        escapedExtra().forEach((key, values) -> headers.put("Impersonate-Extra-" + key, values));
        return headers;
    }

    void applyTo(Config config) {
        if (isEmpty()) {
            return;
        }
        config.setImpersonateUsername(user);
        config.setImpersonateGroups(groups.toArray(String[]::new));
        config.setImpersonateExtras(escapedExtra());
        if (!uid.isEmpty()) {
            config.setCustomHeaders(Map.of(UID_HEADER, uid));
        }
    }

    private Map<String, List<String>> escapedExtra() {
        Map<String, List<String>> escaped = new LinkedHashMap<>();
        extra.forEach((key, values) ->
                escaped.put(URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20"), values));
        return escaped;
    }
}

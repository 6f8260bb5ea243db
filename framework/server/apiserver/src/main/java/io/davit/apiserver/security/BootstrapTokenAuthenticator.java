package io.davit.apiserver.security;

import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.watchcache.CachedObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Authenticates joining nodes by bootstrap tokens, which are stored in Secrets of type {@code
 * bootstrap.kubernetes.io/token}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/">Authenticating with
 *     Bootstrap Tokens</a>
 */
public final class BootstrapTokenAuthenticator implements Authenticator {

    private static final Pattern TOKEN_PATTERN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Pattern EXTRA_GROUP_PATTERN =
            Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
    private static final GroupVersionResource SECRETS_RESOURCE = new GroupVersionResource("", "v1", "secrets");

    private final Catalog catalog;
    private final Clock clock;

    public BootstrapTokenAuthenticator(Catalog catalog, Clock clock) {
        this.catalog = catalog;
        this.clock = clock;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        Matcher token = TOKEN_PATTERN.matcher(credentials.token());
        if (!token.matches()) {
            return null;
        }
        String id = token.group(1);
        CachedObject secret = catalog.get(SECRETS_RESOURCE, "kube-system", "bootstrap-token-" + id);
        return secret == null ? null : authenticateWithSecret(secret.tree(), id, token.group(2));
    }

    private @Nullable Identity authenticateWithSecret(ObjectNode secret, String id, String key) {
        JsonNode data = secret.path("data");
        boolean valid = secret.path("type").asString("").equals("bootstrap.kubernetes.io/token")
                && !Meta.of(secret).isTerminating()
                && decodeString(data, "token-id").equals(id)
                && MessageDigest.isEqual(decodeBytes(data, "token-secret"), key.getBytes(StandardCharsets.US_ASCII))
                && decodeString(data, "usage-bootstrap-authentication").equals("true")
                && !isExpired(decodeString(data, "expiration"));
        if (!valid) {
            return null;
        }
        List<String> groups = new ArrayList<>(List.of("system:bootstrappers"));
        for (String group : decodeString(data, "auth-extra-groups").split(",", -1)) {
            if (!group.isEmpty() && !EXTRA_GROUP_PATTERN.matcher(group).matches()) {
                return null;
            }
            if (!group.isEmpty()) {
                groups.add(group);
            }
        }
        return Identity.of(new Caller("system:bootstrap:" + id, "", groups, Map.of()));
    }

    /** An invalid expiration time counts as expired. */
    private boolean isExpired(String expiration) {
        try {
            return !expiration.isEmpty()
                    && !OffsetDateTime.parse(expiration).toInstant().isAfter(clock.instant());
        } catch (DateTimeException e) {
            return true;
        }
    }

    private static String decodeString(JsonNode data, String name) {
        return new String(decodeBytes(data, name), StandardCharsets.UTF_8);
    }

    private static byte[] decodeBytes(JsonNode data, String name) {
        return Base64.getMimeDecoder().decode(data.path(name).asString(""));
    }
}

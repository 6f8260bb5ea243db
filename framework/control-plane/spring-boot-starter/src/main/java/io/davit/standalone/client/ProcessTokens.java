package io.davit.standalone.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Bearer tokens that name a user, and that only this process issues and accepts. Unlike a client that impersonates, a client
 * with such a token has no stronger identity to fall back to, and audit policies match its user.
 */
final class ProcessTokens {

    private static final String PREFIX = "davit-process:";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final SecretKey key;

    ProcessTokens() {
        byte[] secret = new byte[KEY_BYTES];
        RANDOM.nextBytes(secret);
        key = new SecretKeySpec(secret, ALGORITHM);
    }

    String issue(Caller user) {
        ObjectNode claims = Json.object().put("name", user.name());
        user.groups().forEach(claims.putArray("groups")::add);
        return sign(BASE64.encodeToString(Json.bytes(claims)));
    }

    /** This class is not an {@link Authenticator} itself, because the server would try such a bean after the application's. */
    @Nullable
    Identity identify(Credentials credentials) {
        String token = credentials.token();
        int end = token.indexOf(':', PREFIX.length());
        if (!token.startsWith(PREFIX) || end < 0) {
            return null;
        }
        String payload = token.substring(PREFIX.length(), end);
        if (!MessageDigest.isEqual(sign(payload).getBytes(UTF_8), token.getBytes(UTF_8))) {
            return null;
        }
        JsonNode claims = Json.parse(Base64.getUrlDecoder().decode(payload));
        return Identity.of(Caller.of(
                claims.path("name").asString(),
                claims.path("groups").valueStream().map(JsonNode::asString).toArray(String[]::new)));
    }

    private String sign(String payload) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return PREFIX + payload + ":" + BASE64.encodeToString(mac.doFinal(payload.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + ALGORITHM, e);
        }
    }
}

package io.davit.console.oidc;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.keygen.KeyGenerators;

/**
 * Encrypts the secrets of a login in progress, so that the browser can keep them. The server stores nothing, so
 * unauthenticated clients can neither exhaust its memory nor evict the logins of others.
 */
final class PendingLogins {

    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final BytesEncryptor encryptor = AesGcmBytesEncryptor.withSecretKey(
                    new SecretKeySpec(KeyGenerators.secureRandom(32).generateKey(), "AES"))
            .build();
    private final Clock clock;

    /** What the authorization response and the ID token are checked against. */
    record PendingLogin(String redirectUri, String state, String nonce, String codeVerifier) {}

    private record Expiring(PendingLogin login, long notAfter) {}

    PendingLogins(Clock clock) {
        this.clock = clock;
    }

    String encrypt(PendingLogin login) {
        byte[] plain = Json.mapper().writeValueAsBytes(new Expiring(login, clock.millis() + LIFETIME.toMillis()));
        return Base64.getUrlEncoder().encodeToString(encryptor.encrypt(plain));
    }

    PendingLogin decrypt(String encrypted) {
        byte[] plain;
        try {
            plain = encryptor.decrypt(Base64.getUrlDecoder().decode(encrypted));
        } catch (RuntimeException e) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the login was started on another server, or before a restart; try again");
        }
        Expiring found = Json.mapper().readValue(plain, Expiring.class);
        if (clock.millis() > found.notAfter()) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the login took more than " + LIFETIME.toMinutes() + " minutes; try again");
        }
        return found.login();
    }
}

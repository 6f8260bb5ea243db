package io.davit.console;

import io.davit.model.json.Json;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;

/** Encrypts and authenticates values as JSON, with AES-GCM. */
final class JsonEncryptor {

    private final BytesEncryptor encryptor;

    /** @param secret random, so that a single hash suffices to derive the key */
    JsonEncryptor(String secret) {
        byte[] key = HexFormat.of().parseHex(RandomSecrets.digest("encryption:" + secret));
        this.encryptor = AesGcmBytesEncryptor.withSecretKey(new SecretKeySpec(key, "AES"))
                .build();
    }

    String encrypt(Object value) {
        return Base64.getUrlEncoder()
                .encodeToString(encryptor.encrypt(Json.mapper().writeValueAsBytes(value)));
    }

    /** Returns empty if the value is corrupt or was encrypted with another secret. */
    <T> Optional<T> decrypt(String encrypted, Class<T> type) {
        try {
            return Optional.of(Json.mapper()
                    .readValue(encryptor.decrypt(Base64.getUrlDecoder().decode(encrypted)), type));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}

package io.davit.console;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import io.davit.model.json.Json;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.Optional;

/** Encrypts and authenticates values as JSON Web Encryption (RFC 7516) with AES-GCM. */
final class JsonEncryptor {

    private final byte[] key;

    /** @param secret random, so that a single hash suffices to derive the key */
    JsonEncryptor(String secret) {
        this.key = HexFormat.of().parseHex(RandomSecrets.sha256Hex("encryption:" + secret));
    }

    String encrypt(Object value) {
        JWEObject jwe = new JWEObject(
                new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
                new Payload(Json.mapper().writeValueAsBytes(value)));
        try {
            jwe.encrypt(new DirectEncrypter(key));
        } catch (JOSEException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
        return jwe.serialize();
    }

    /** Returns empty if the value is corrupt or was encrypted with another secret. */
    <T> Optional<T> decrypt(String encrypted, Class<T> type) {
        try {
            JWEObject jwe = JWEObject.parse(encrypted);
            jwe.decrypt(new DirectDecrypter(key));
            return Optional.of(Json.mapper().readValue(jwe.getPayload().toBytes(), type));
        } catch (ParseException | JOSEException | RuntimeException e) {
            return Optional.empty();
        }
    }
}

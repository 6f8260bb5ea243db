package io.davit.repository.crypto;

import io.davit.model.json.Json;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.storage.encryption.kms.KmsProvider;
import io.davit.storage.encryption.provider.AesGcm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A user's key to a repository. Data is encrypted with a random repository key that this key only wraps (envelope
 * encryption), so it can be rotated without rewriting data.
 */
public final class KeyEncryptionKey {

    /** The length of a raw key, in bytes. */
    public static final int KEY_LENGTH_BYTES = 32;

    /** The minimum length of a password, in characters. */
    public static final int MIN_PASSWORD_LENGTH = 12;

    private static final String KMS_KIND = "kms";
    private static final byte[] ASSOCIATED_DATA = "davit repository key".getBytes(StandardCharsets.US_ASCII);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration KMS_TIMEOUT = Duration.ofSeconds(10);

    private final String kind;
    private final Wrapper wrapper;

    private interface Wrapper {
        byte[] wrap(byte[] key, ObjectNode file) throws GeneralSecurityException;

        byte[] unwrap(byte[] wrapped, ObjectNode file) throws GeneralSecurityException;
    }

    private KeyEncryptionKey(String kind, Wrapper wrapper) {
        this.kind = kind;
        this.wrapper = wrapper;
    }

    /** @param key 32 random bytes */
    public static KeyEncryptionKey of(byte[] key) {
        if (key.length != KEY_LENGTH_BYTES) {
            throw new IllegalArgumentException("the key has " + key.length + " bytes, but must have " + KEY_LENGTH_BYTES
                    + "; decode a saved key with base64 -d, or generate one for a new location with: openssl rand "
                    + KEY_LENGTH_BYTES);
        }
        byte[] copy = key.clone();
        return new KeyEncryptionKey("key", new Wrapper() {
            @Override
            public byte[] wrap(byte[] plain, ObjectNode file) throws GeneralSecurityException {
                return AesGcm.encrypt(new SecretKeySpec(copy, "AES"), new byte[0], ASSOCIATED_DATA, plain);
            }

            @Override
            public byte[] unwrap(byte[] wrapped, ObjectNode file) throws GeneralSecurityException {
                return AesGcm.decrypt(new SecretKeySpec(copy, "AES"), 0, ASSOCIATED_DATA, wrapped);
            }
        });
    }

    /**
     * Derives a key from a password of at least 12 characters. Key derivation is deliberately slow, so opening a
     * repository takes a moment.
     */
    public static KeyEncryptionKey ofPassword(String password) {
        if (password.length() < MIN_PASSWORD_LENGTH) {
            throw new IllegalArgumentException("the password has " + password.length() + " characters, but must have "
                    + MIN_PASSWORD_LENGTH + " or more");
        }
        Map<String, KeyEncryptionKey> derivedKeys = new ConcurrentHashMap<>();
        return new KeyEncryptionKey("password", new Wrapper() {
            @Override
            public byte[] wrap(byte[] plain, ObjectNode file) throws GeneralSecurityException {
                return deriveKey(file.put("salt", generateKeyBytes()).path("salt"))
                        .wrapper
                        .wrap(plain, file);
            }

            @Override
            public byte[] unwrap(byte[] wrapped, ObjectNode file) throws GeneralSecurityException {
                return deriveKey(file.path("salt")).wrapper.unwrap(wrapped, file);
            }

            private KeyEncryptionKey deriveKey(JsonNode salt) {
                return derivedKeys.computeIfAbsent(
                        salt.asString(), _ -> of(PasswordKdf.derive(password, salt.binaryValue())));
            }
        });
    }

    /**
     * @param socket the socket of a Kubernetes KMS v2 plugin
     */
    public static KeyEncryptionKey ofKms(Path socket) {
        return new KeyEncryptionKey(KMS_KIND, new Wrapper() {
            @Override
            public byte[] wrap(byte[] plain, ObjectNode file) throws GeneralSecurityException {
                try (KmsProvider plugin = connectToPlugin()) {
                    return plugin.encrypt(ASSOCIATED_DATA, plain);
                }
            }

            @Override
            public byte[] unwrap(byte[] wrapped, ObjectNode file) throws GeneralSecurityException {
                try (KmsProvider plugin = connectToPlugin()) {
                    return plugin.decrypt(ASSOCIATED_DATA, wrapped);
                }
            }

            private KmsProvider connectToPlugin() {
                return new KmsProvider("davit", socket, KMS_TIMEOUT);
            }
        });
    }

    /** Generates a random key. Store it safely: data that is encrypted with it cannot be recovered without it. */
    public static byte[] generateKeyBytes() {
        byte[] key = new byte[KEY_LENGTH_BYTES];
        RANDOM.nextBytes(key);
        return key;
    }

    /** Returns the key file that holds the repository key, wrapped with this key. */
    byte[] wrap(byte[] repositoryKey) {
        ObjectNode file = Json.object().put("kind", kind);
        try {
            file.put("key", wrapper.wrap(repositoryKey, file));
        } catch (GeneralSecurityException e) {
            throw new RepositoryException(
                    Reason.Unavailable, "cannot encrypt the repository's key: " + e.getMessage(), e);
        }
        return Json.bytes(file);
    }

    /** Returns whether the file was written by a key of this type, though not necessarily by this key. */
    boolean matchesKeyFile(ObjectNode file) {
        return file.path("kind").asString("").equals(kind);
    }

    /** Returns whether the key is held by an external service, which may be unavailable. */
    boolean isRemote() {
        return kind.equals(KMS_KIND);
    }

    byte[] unwrap(ObjectNode file) throws GeneralSecurityException {
        return wrapper.unwrap(file.path("key").binaryValue(), file);
    }

    @Override
    public String toString() {
        return "a " + kind;
    }

    /** Argon2id with the second recommended parameter set of RFC 9106: 64 MiB and three passes. */
    private static final class PasswordKdf {

        private static final int MEMORY_KIB = 1 << 16;
        private static final int PASSES = 3;
        private static final int LANES = 4;

        /** Derives the key. Synchronized, because a small heap has capacity for only one derivation at a time. */
        private static synchronized byte[] derive(String password, byte[] salt) {
            Argon2BytesGenerator generator = new Argon2BytesGenerator();
            generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                    .withMemoryAsKB(MEMORY_KIB)
                    .withIterations(PASSES)
                    .withParallelism(LANES)
                    .withSalt(salt)
                    .build());
            byte[] key = new byte[KEY_LENGTH_BYTES];
            generator.generateBytes(password.toCharArray(), key);
            return key;
        }
    }
}

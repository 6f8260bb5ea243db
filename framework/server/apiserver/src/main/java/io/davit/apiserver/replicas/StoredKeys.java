package io.davit.apiserver.replicas;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.PasswordBasedDecrypter;
import com.nimbusds.jose.crypto.PasswordBasedEncrypter;
import io.davit.model.json.Json;
import io.davit.pki.CommonFiles;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Shares the CAs, the service account keys and the key of the Secrets through the store, encrypted with a passphrase. Snapshots
 * of the store include them.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc7518#section-4.8">RFC 7518, key encryption with PBES2</a>
 */
public final class StoredKeys {

    /** Apart from the other keys, so that those can be replaced without losing the Secrets. */
    public static final String SECRETS_KEY = "/registry/davit/secrets-key";

    private static final String STORAGE_KEY = "/registry/davit/server-keys";
    private static final int MIN_PASSPHRASE_LENGTH = 16;
    private static final int SECRETS_KEY_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final int ITERATIONS = 100_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String passphrase;

    /** @param passphrase whitespace around it is ignored, such as the newline at the end of a file */
    public StoredKeys(String passphrase) {
        this.passphrase = passphrase.strip();
        if (this.passphrase.length() < MIN_PASSPHRASE_LENGTH) {
            throw new StoreException("the passphrase for the keys in the database must have at least "
                    + MIN_PASSPHRASE_LENGTH + " characters, such as the output of openssl rand -base64 24");
        }
    }

    /**
     * Returns a keyring with the stored keys. The first server stores those of its directory, or new ones.
     *
     * @param directory where to keep a copy; null for none
     * @throws StoreException if the passphrase is wrong
     */
    public Keyring openKeyring(Store store, @Nullable Path directory, HostNames hosts, Clock clock) {
        if (store.get(STORAGE_KEY).isEmpty()) {
            verify(store);
            Keyring initial = directory != null && CommonFiles.isKeyring(directory)
                    ? Keyring.in(directory, hosts, clock)
                    : Keyring.inMemory(hosts, clock);
            store.compareAndSet(STORAGE_KEY, 0, encrypt(CommonFiles.of(initial))); // another server may be faster
        }
        Map<String, String> files = decrypt(store.get(STORAGE_KEY).orElseThrow().value());
        return directory == null
                ? CommonFiles.openInMemory(files, hosts, clock)
                : CommonFiles.openDirectory(files, directory, hosts, clock);
    }

    /**
     * Returns the key that encrypts the store's Secrets. The first server creates it.
     *
     * @throws StoreException if the passphrase is wrong
     */
    public SecretKey openSecretsKey(Store store) {
        if (store.get(SECRETS_KEY).isEmpty()) {
            verify(store);
            byte[] key = new byte[SECRETS_KEY_BYTES];
            RANDOM.nextBytes(key);
            store.compareAndSet(
                    SECRETS_KEY, 0, encrypt(Map.of("aes", Base64.getEncoder().encodeToString(key))));
        }
        String key = decrypt(store.get(SECRETS_KEY).orElseThrow().value()).getOrDefault("aes", "");
        return new SecretKeySpec(Base64.getDecoder().decode(key), "AES");
    }

    /** Returns whether a store's Secrets are encrypted with a passphrase. A copy or a snapshot of such a store is too. */
    public static boolean hasSecretsKey(Store store) {
        return store.get(SECRETS_KEY).isPresent();
    }

    /**
     * Precedes the creation of a key, because no server could start with keys under two passphrases.
     *
     * @throws StoreException if the store has keys under another passphrase
     */
    public void verify(Store store) {
        for (String key : List.of(STORAGE_KEY, SECRETS_KEY)) {
            store.get(key).ifPresent(entry -> decrypt(entry.value()));
        }
    }

    private byte[] encrypt(Map<String, String> files) {
        JWEObject encrypted = new JWEObject(
                new JWEHeader(JWEAlgorithm.PBES2_HS512_A256KW, EncryptionMethod.A256GCM),
                new Payload(new HashMap<String, Object>(files)));
        try {
            encrypted.encrypt(new PasswordBasedEncrypter(passphrase, SALT_BYTES, ITERATIONS));
        } catch (JOSEException e) {
            throw new IllegalStateException("every JVM has AES and SHA-512", e);
        }
        return Json.bytes(Json.object().put("jwe", encrypted.serialize()));
    }

    private Map<String, String> decrypt(byte[] stored) {
        try {
            JWEObject encrypted = JWEObject.parse(Json.parse(stored).path("jwe").asString(""));
            encrypted.decrypt(new PasswordBasedDecrypter(passphrase));
            Map<String, String> files = new HashMap<>();
            encrypted.getPayload().toJSONObject().forEach((name, text) -> files.put(name, String.valueOf(text)));
            return files;
        } catch (ParseException | JOSEException e) {
            throw new StoreException(
                    "the passphrase does not decrypt the keys in the database: use the one of the first server");
        }
    }
}

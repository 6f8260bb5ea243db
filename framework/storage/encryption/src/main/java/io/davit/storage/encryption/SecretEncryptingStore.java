package io.davit.storage.encryption;

import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.encryption.provider.AesGcm;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;

/**
 * Encrypts Secrets with one AES key. It lies below an {@link Encryption}, so any value that it did not write passes unchanged.
 * Checkpoints contain the encrypted values.
 *
 * <p>The store shares a database with the application, which is dumped and queried by people who have no access to the
 * API.
 */
public final class SecretEncryptingStore extends TransformingStore {

    static final String KEY_PREFIX = "/registry/secrets/";

    private static final byte[] VALUE_PREFIX = "k8s:enc:davit:v1:passphrase:".getBytes(StandardCharsets.US_ASCII);

    private final SecretKey key;

    public SecretEncryptingStore(Store store, SecretKey key) {
        super(store);
        this.key = key;
    }

    static boolean isEncrypted(byte[] stored) {
        return startsWith(stored, VALUE_PREFIX);
    }

    /** Encrypts the Secrets that were written without encryption, now and whenever one appears, until the result is closed. */
    public AutoCloseable startRewriting() {
        return PlaintextRewriter.start(store, this);
    }

    @Override
    byte[] encrypt(String storageKey, byte[] value) {
        if (!storageKey.startsWith(KEY_PREFIX)) {
            return value;
        }
        try {
            return AesGcm.encrypt(key, VALUE_PREFIX, storageKey.getBytes(StandardCharsets.UTF_8), value);
        } catch (GeneralSecurityException e) {
            throw new StoreException("unable to encrypt " + Json.quote(storageKey) + ": " + e.getMessage(), e);
        }
    }

    @Override
    Entry decrypt(Entry entry) {
        if (entry.unreadable() != null || !isEncrypted(entry.value())) {
            return entry;
        }
        try {
            byte[] value = AesGcm.decrypt(
                    key, VALUE_PREFIX.length, entry.key().getBytes(StandardCharsets.UTF_8), entry.value());
            return new Entry(entry.key(), value, entry.createRevision(), entry.modRevision());
        } catch (GeneralSecurityException e) {
            return unreadable(entry, "the value was modified, or encrypted with a key that the store no longer has");
        }
    }
}

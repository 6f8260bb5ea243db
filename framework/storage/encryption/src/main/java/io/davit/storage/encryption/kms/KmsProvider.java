package io.davit.storage.encryption.kms;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.davit.storage.encryption.kms.KmsProto.EncryptResponse;
import io.davit.storage.encryption.kms.KmsProto.EncryptedObject;
import io.davit.storage.encryption.kms.KmsProto.EncryptedObject.DekSourceType;
import io.davit.storage.encryption.provider.Provider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The KMS v2 provider, which uses envelope encryption: values are encrypted locally with a data encryption key (DEK),
 * which the plugin encrypts and which is stored with each value.
 *
 * <p>The plugin is called once a minute for its key ID, and once for each distinct DEK.
 */
public final class KmsProvider implements Provider {

    private static final DekSourceType SEED_SOURCE_TYPE = DekSourceType.HKDF_SHA256_XNONCE_AES_GCM_SEED;

    private static final long KEY_ID_POLL_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_CACHED_KEYS = 1000;

    private final byte[] prefix;
    private final KmsPluginClient pluginClient;

    /** A cache of decrypted DEKs, indexed by their encrypted form. */
    private final Cache<ByteString, DataKey> keyCache = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED_KEYS)
            .executor(Runnable::run)
            .build();

    private @Nullable ActiveDataKey activeKey;

    /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
    private final Lock activeKeyLock = new ReentrantLock();

    /** Creates a provider that connects to the plugin on first use. */
    public KmsProvider(String name, Path socket, Duration timeout) {
        this.prefix = ("k8s:enc:kms:v2:" + name + ":").getBytes(StandardCharsets.UTF_8);
        this.pluginClient = new KmsPluginClient(socket, timeout);
    }

    /**
     * @param confirmedAtNanos when the plugin last confirmed this key ID
     */
    private record ActiveDataKey(DataKey key, EncryptResponse encryptedKey, long confirmedAtNanos) {}

    @Override
    public byte[] prefix() {
        return prefix;
    }

    @Override
    public byte[] encrypt(byte[] associatedData, byte[] value) throws GeneralSecurityException {
        ActiveDataKey currentKey = getOrRefreshActiveKey();
        byte[] message = EncryptedObject.newBuilder()
                .setEncryptedData(ByteString.copyFrom(currentKey.key.encrypt(associatedData, value)))
                .setKeyId(currentKey.encryptedKey.getKeyId())
                .setEncryptedDekSource(currentKey.encryptedKey.getCiphertext())
                .putAllAnnotations(currentKey.encryptedKey.getAnnotationsMap())
                .setEncryptedDekSourceType(SEED_SOURCE_TYPE)
                .build()
                .toByteArray();
        byte[] stored = Arrays.copyOf(prefix, prefix.length + message.length);
        System.arraycopy(message, 0, stored, prefix.length, message.length);
        return stored;
    }

    @Override
    public byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException {
        EncryptedObject message = parseMessage(stored);
        return dataKeyFor(message)
                .decrypt(associatedData, message.getEncryptedData().toByteArray());
    }

    /** Treats a value as up to date while the plugin's key ID is unavailable. */
    @Override
    public boolean isCurrent(byte[] stored) {
        try {
            return parseMessage(stored)
                    .getKeyId()
                    .equals(getOrRefreshActiveKey().encryptedKey.getKeyId());
        } catch (GeneralSecurityException e) {
            return true;
        }
    }

    @Override
    public void close() {
        pluginClient.close();
    }

    private EncryptedObject parseMessage(byte[] stored) throws GeneralSecurityException {
        try {
            return EncryptedObject.parser().parseFrom(stored, prefix.length, stored.length - prefix.length);
        } catch (IOException e) {
            throw new GeneralSecurityException("the stored data is not valid protobuf", e);
        }
    }

    private DataKey dataKeyFor(EncryptedObject message) throws GeneralSecurityException {
        ByteString encrypted = message.getEncryptedDekSource();
        DataKey key = keyCache.getIfPresent(encrypted);
        if (key == null) {
            key = DataKey.of(pluginClient.decrypt(message), message.getEncryptedDekSourceType() == SEED_SOURCE_TYPE);
            keyCache.put(encrypted, key);
        }
        return key;
    }

    private ActiveDataKey getOrRefreshActiveKey() throws GeneralSecurityException {
        activeKeyLock.lock();
        try {
            ActiveDataKey existing = activeKey;
            long now = System.nanoTime();
            if (existing != null && now - existing.confirmedAtNanos < KEY_ID_POLL_INTERVAL_NANOS) {
                return existing;
            }
            ActiveDataKey next;
            if (existing != null && pluginClient.fetchKeyId().equals(existing.encryptedKey.getKeyId())) {
                next = new ActiveDataKey(existing.key, existing.encryptedKey, now);
            } else {
                byte[] key = DataKey.generateRandomBytes();
                next = new ActiveDataKey(DataKey.of(key, true), pluginClient.encrypt(key), now);
                keyCache.put(next.encryptedKey.getCiphertext(), next.key);
            }
            activeKey = next;
            return next;
        } finally {
            activeKeyLock.unlock();
        }
    }
}

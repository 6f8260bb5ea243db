package io.davit.storage.encryption.kms;

import com.google.protobuf.ByteString;
import io.davit.storage.encryption.kms.Plugin.Guarded;
import io.davit.storage.encryption.provider.Provider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code kms}, version 2: data is encrypted here, with a key that is stored beside each value and that only the plugin can read.
 *
 * <p>The plugin is asked once a minute for the name of its key, and once for each key that was ever used.
 */
public final class KmsProvider implements Provider {

    private static final int DATA = 1;
    private static final int KEY_ID = 2;
    private static final int ENCRYPTED_KEY = 3;
    private static final int ANNOTATIONS = 4;
    private static final int KEY_TYPE = 5;
    private static final String DERIVES = "1";

    private static final long ASK_AGAIN = Duration.ofMinutes(1).toNanos();
    private static final int MOST_KEYS = 1000;

    private final byte[] prefix;
    private final Plugin plugin;

    /** Those that values were read with, by what the plugin made of them. */
    private final Map<ByteString, DataKey> known = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteString, DataKey> eldest) {
            return size() > MOST_KEYS;
        }
    });

    private @Nullable Writing writing;

    /** Connects when it is first used. */
    public KmsProvider(String name, Path socket, Duration timeout) {
        this.prefix = ("k8s:enc:kms:v2:" + name + ":").getBytes(StandardCharsets.UTF_8);
        this.plugin = new Plugin(socket, timeout);
    }

    /** @param since when the plugin last said that its key is still this one */
    private record Writing(DataKey key, Guarded guarded, long since) {}

    @Override
    public byte[] prefix() {
        return prefix;
    }

    @Override
    public byte[] encrypt(byte[] about, byte[] value) throws GeneralSecurityException {
        Writing now = writing();
        Map<Integer, ByteString> fields = new HashMap<>();
        fields.put(DATA, ByteString.copyFrom(now.key.encrypt(about, value)));
        fields.put(KEY_ID, ByteString.copyFromUtf8(now.guarded.keyId()));
        fields.put(ENCRYPTED_KEY, now.guarded.encryptedKey());
        fields.put(KEY_TYPE, ByteString.copyFromUtf8(DERIVES));
        byte[] message = new Message(fields, now.guarded.annotations()).write(ANNOTATIONS, KEY_TYPE);
        byte[] stored = Arrays.copyOf(prefix, prefix.length + message.length);
        System.arraycopy(message, 0, stored, prefix.length, message.length);
        return stored;
    }

    @Override
    public byte[] decrypt(byte[] about, byte[] stored) throws GeneralSecurityException {
        Message message = message(stored);
        return key(message).decrypt(about, message.bytes(DATA));
    }

    /** While the plugin cannot tell, what it wrote is good as it is. */
    @Override
    public boolean isCurrent(byte[] stored) {
        try {
            return message(stored).text(KEY_ID).equals(writing().guarded.keyId());
        } catch (GeneralSecurityException e) {
            return true;
        }
    }

    @Override
    public void close() {
        plugin.close();
    }

    private Message message(byte[] stored) throws GeneralSecurityException {
        try {
            return Message.read(Arrays.copyOfRange(stored, prefix.length, stored.length), ANNOTATIONS);
        } catch (IOException e) {
            throw new GeneralSecurityException("the stored data is no protobuf", e);
        }
    }

    private DataKey key(Message message) throws GeneralSecurityException {
        ByteString encrypted = message.fields().getOrDefault(ENCRYPTED_KEY, ByteString.EMPTY);
        DataKey key = known.get(encrypted);
        if (key == null) {
            byte[] plain = plugin.decrypt(new Guarded(message.text(KEY_ID), encrypted, message.map()));
            key = DataKey.of(plain, message.text(KEY_TYPE).equals(DERIVES));
            known.put(encrypted, key);
        }
        return key;
    }

    private synchronized Writing writing() throws GeneralSecurityException {
        Writing present = writing;
        long now = System.nanoTime();
        if (present != null && now - present.since < ASK_AGAIN) {
            return present;
        }
        Writing next;
        if (present != null && plugin.keyId().equals(present.guarded.keyId())) {
            next = new Writing(present.key, present.guarded, now);
        } else {
            byte[] key = DataKey.random();
            next = new Writing(DataKey.of(key, true), plugin.encrypt(key), now);
            known.put(next.guarded.encryptedKey(), next.key);
        }
        writing = next;
        return next;
    }
}

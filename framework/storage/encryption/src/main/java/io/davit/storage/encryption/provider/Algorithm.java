package io.davit.storage.encryption.provider;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;

/** The encryption algorithms whose keys are given in the configuration file. */
public enum Algorithm {
    AESGCM(16),
    AESCBC(16),
    SECRETBOX(32);

    private static final int MAX_KEY_LENGTH = 32;

    private final int minKeyLength;

    /**
     * @param minKeyLength the minimum key length in bytes
     */
    Algorithm(int minKeyLength) {
        this.minKeyLength = minKeyLength;
    }

    /** Returns the name used in the configuration and in the prefix of stored values. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the allowed key lengths in bytes. */
    public List<Integer> lengths() {
        return IntStream.iterate(minKeyLength, length -> length <= MAX_KEY_LENGTH, length -> length + 8)
                .boxed()
                .toList();
    }

    /** Creates a provider for one key. */
    public Provider with(String keyName, byte[] key) {
        byte[] prefix = ("k8s:enc:" + word() + ":v1:" + keyName + ":").getBytes(StandardCharsets.UTF_8);
        return switch (this) {
            case AESGCM -> new AesGcmProvider(prefix, new SecretKeySpec(key, "AES"));
            case AESCBC -> new AesCbcProvider(prefix, new SecretKeySpec(key, "AES"));
            case SECRETBOX -> new SecretboxProvider(prefix, key);
        };
    }
}

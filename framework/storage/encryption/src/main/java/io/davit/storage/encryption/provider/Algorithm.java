package io.davit.storage.encryption.provider;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;

/** What encrypts with keys from the configuration itself. */
public enum Algorithm {
    AESGCM(16),
    AESCBC(16),
    SECRETBOX(32);

    private static final int LONGEST = 32;

    private final int shortest;

    /** @param shortest key, in bytes */
    Algorithm(int shortest) {
        this.shortest = shortest;
    }

    /** As configurations and stored values name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** How many bytes a key may have. */
    public List<Integer> lengths() {
        return IntStream.iterate(shortest, length -> length <= LONGEST, length -> length + 8)
                .boxed()
                .toList();
    }

    /** The provider with one key. */
    public Provider with(String keyName, byte[] key) {
        byte[] prefix = ("k8s:enc:" + word() + ":v1:" + keyName + ":").getBytes(StandardCharsets.UTF_8);
        return switch (this) {
            case AESGCM -> new AesGcmProvider(prefix, new SecretKeySpec(key, "AES"));
            case AESCBC -> new AesCbcProvider(prefix, new SecretKeySpec(key, "AES"));
            case SECRETBOX -> new SecretboxProvider(prefix, key);
        };
    }
}

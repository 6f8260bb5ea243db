package io.davit.apiserver.discovery;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersionKind;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;

/**
 * Computes the {@code storageVersionHash}, an opaque value that lets clients detect a change of a resource's storage
 * version.
 */
final class StorageVersionHash {

    private StorageVersionHash() {}

    /** The hash for a resource whose preferred version is {@code preferred}. */
    static String compute(ResourceDefinition preferred) {
        GroupVersionKind kind = preferred.storageVersionHashKind();
        String text = kind.group() + "/" + kind.version() + "/" + kind.kind();
        byte[] digest = digest("SHA-256", text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(digest, 8));
    }

    static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}

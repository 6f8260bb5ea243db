package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;

/** An encryption provider with one key. */
public interface Provider extends AutoCloseable {

    /** Returns the prefix of every value that this provider writes, such as {@code k8s:enc:aesgcm:v1:key1:}. */
    byte[] prefix();

    /**
     * Encrypts a value.
     *
     * @param associatedData the value's storage key; if the format supports associated data, the value cannot be decrypted under
     *     another key
     * @return the prefix, followed by the ciphertext
     */
    byte[] encrypt(byte[] associatedData, byte[] value) throws GeneralSecurityException;

    /** Decrypts a value that has this provider's prefix. */
    byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException;

    /** Returns whether a value with this provider's prefix is up to date, so that it needs no re-encryption. */
    default boolean isCurrent(byte[] stored) {
        return true;
    }

    @Override
    default void close() {}
}

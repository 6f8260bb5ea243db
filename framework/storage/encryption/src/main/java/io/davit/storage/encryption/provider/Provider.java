package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;

/** One way to keep values, with one key. */
public interface Provider extends AutoCloseable {

    /** What each value begins with that was written by it, such as {@code k8s:enc:aesgcm:v1:key1:}. */
    byte[] prefix();

    /**
     * Encrypts a value.
     *
     * @param about the key of the store that the value belongs to: where the format allows, it can be read under no other
     * @return the prefix, and what {@link #decrypt} reads
     */
    byte[] encrypt(byte[] about, byte[] value) throws GeneralSecurityException;

    /** What was encrypted, from a value with this prefix. */
    byte[] decrypt(byte[] about, byte[] stored) throws GeneralSecurityException;

    /** Whether a value with this prefix is as it would be written now. */
    default boolean isCurrent(byte[] stored) {
        return true;
    }

    @Override
    default void close() {}
}

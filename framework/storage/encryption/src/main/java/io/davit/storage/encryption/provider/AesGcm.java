package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-GCM encryption. The output is a random 12-byte nonce, then the ciphertext and its tag. The storage key is the
 * associated data, which binds the value to it.
 *
 * @see <a href="https://nvlpubs.nist.gov/nistpubs/Legacy/SP/nistspecialpublication800-38d.pdf">NIST SP 800-38D</a>
 */
public final class AesGcm {

    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_LENGTH = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AesGcm() {}

    /** Encrypts a value. The result starts with {@code prefix}. */
    public static byte[] encrypt(SecretKey key, byte[] prefix, byte[] associatedData, byte[] value)
            throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE_LENGTH];
        RANDOM.nextBytes(nonce);
        byte[] stored = Arrays.copyOf(prefix, prefix.length + NONCE_LENGTH + value.length + TAG_LENGTH);
        System.arraycopy(nonce, 0, stored, prefix.length, NONCE_LENGTH);
        newCipher(Cipher.ENCRYPT_MODE, key, nonce, associatedData)
                .doFinal(value, 0, value.length, stored, prefix.length + NONCE_LENGTH);
        return stored;
    }

    /** Decrypts a stored value, skipping its first {@code skip} bytes. */
    public static byte[] decrypt(SecretKey key, int skip, byte[] associatedData, byte[] stored)
            throws GeneralSecurityException {
        int from = skip + NONCE_LENGTH;
        if (stored.length < from + TAG_LENGTH) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        return newCipher(Cipher.DECRYPT_MODE, key, Arrays.copyOfRange(stored, skip, from), associatedData)
                .doFinal(stored, from, stored.length - from);
    }

    private static Cipher newCipher(int mode, SecretKey key, byte[] nonce, byte[] associatedData)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        cipher.init(mode, key, new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, nonce));
        cipher.updateAAD(associatedData);
        return cipher;
    }
}

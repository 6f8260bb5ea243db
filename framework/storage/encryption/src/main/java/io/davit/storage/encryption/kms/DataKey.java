package io.davit.storage.encryption.kms;

import io.davit.storage.encryption.provider.AesGcm;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * An AES-GCM data encryption key (DEK).
 *
 * @param isSeed whether this is a seed from which a key is derived for each value with HKDF (RFC 5869), using 32
 *     random bytes stored before the value. A seed can encrypt any number of values.
 */
record DataKey(SecretKey key, boolean isSeed) {

    private static final int KEY_LENGTH_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    static byte[] generateRandomBytes() {
        byte[] random = new byte[KEY_LENGTH_BYTES];
        RANDOM.nextBytes(random);
        return random;
    }

    static DataKey of(byte[] key, boolean isSeed) throws GeneralSecurityException {
        if (key.length < KEY_LENGTH_BYTES) {
            throw new GeneralSecurityException("the plugin returned a key of " + key.length + " bytes");
        }
        return new DataKey(new SecretKeySpec(key, isSeed ? "Generic" : "AES"), isSeed);
    }

    byte[] encrypt(byte[] associatedData, byte[] value) throws GeneralSecurityException {
        byte[] info = generateRandomBytes();
        return AesGcm.encrypt(deriveKey(info), info, associatedData, value);
    }

    byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException {
        if (!isSeed) {
            return AesGcm.decrypt(key, 0, associatedData, stored);
        }
        if (stored.length < KEY_LENGTH_BYTES) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        return AesGcm.decrypt(
                deriveKey(Arrays.copyOf(stored, KEY_LENGTH_BYTES)), KEY_LENGTH_BYTES, associatedData, stored);
    }

    private SecretKey deriveKey(byte[] info) throws GeneralSecurityException {
        // HKDF-Expand is a single HMAC when the key is as long as the hash.
        Mac hmac = Mac.getInstance("HmacSHA256");
        hmac.init(key);
        hmac.update(info);
        return new SecretKeySpec(hmac.doFinal(new byte[] {1}), "AES");
    }
}

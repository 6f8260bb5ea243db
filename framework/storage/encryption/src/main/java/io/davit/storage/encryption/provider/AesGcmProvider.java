package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;

/** The {@code aesgcm} provider. Its key must be rotated at least every 200,000 writes. */
final class AesGcmProvider extends AesProvider {

    AesGcmProvider(byte[] prefix, SecretKey key) {
        super(prefix, key);
    }

    @Override
    public byte[] encrypt(byte[] associatedData, byte[] value) throws GeneralSecurityException {
        return AesGcm.encrypt(key, prefix, associatedData, value);
    }

    @Override
    public byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException {
        return AesGcm.decrypt(key, prefix.length, associatedData, stored);
    }
}

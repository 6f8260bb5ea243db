package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;

/** {@code aesgcm}: its key has to be changed after 200,000 writes at the latest. */
final class AesGcmProvider extends AesProvider {

    AesGcmProvider(byte[] prefix, SecretKey key) {
        super(prefix, key);
    }

    @Override
    public byte[] encrypt(byte[] about, byte[] value) throws GeneralSecurityException {
        return AesGcm.encrypt(key, prefix, about, value);
    }

    @Override
    public byte[] decrypt(byte[] about, byte[] stored) throws GeneralSecurityException {
        return AesGcm.decrypt(key, prefix.length, about, stored);
    }
}

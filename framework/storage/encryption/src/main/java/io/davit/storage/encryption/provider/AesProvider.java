package io.davit.storage.encryption.provider;

import javax.crypto.SecretKey;

/** A provider that encrypts with one AES key. */
abstract class AesProvider implements Provider {

    final byte[] prefix;
    final SecretKey key;

    AesProvider(byte[] prefix, SecretKey key) {
        this.prefix = prefix;
        this.key = key;
    }

    @Override
    public final byte[] prefix() {
        return prefix;
    }
}

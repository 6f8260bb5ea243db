package io.davit.storage.encryption.provider;

/** The {@code identity} provider, which stores values unencrypted. */
public final class Identity implements Provider {

    public static final Identity PROVIDER = new Identity();

    private static final byte[] EMPTY_PREFIX = {};

    private Identity() {}

    @Override
    public byte[] prefix() {
        return EMPTY_PREFIX;
    }

    @Override
    public byte[] encrypt(byte[] associatedData, byte[] value) {
        return value;
    }

    @Override
    public byte[] decrypt(byte[] associatedData, byte[] stored) {
        return stored;
    }
}

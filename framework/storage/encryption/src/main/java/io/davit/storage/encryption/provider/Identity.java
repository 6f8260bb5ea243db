package io.davit.storage.encryption.provider;

/** The {@code identity} provider, which stores values unencrypted. */
public final class Identity implements Provider {

    public static final Identity PROVIDER = new Identity();

    private static final byte[] NOTHING = {};

    private Identity() {}

    @Override
    public byte[] prefix() {
        return NOTHING;
    }

    @Override
    public byte[] encrypt(byte[] about, byte[] value) {
        return value;
    }

    @Override
    public byte[] decrypt(byte[] about, byte[] stored) {
        return stored;
    }
}

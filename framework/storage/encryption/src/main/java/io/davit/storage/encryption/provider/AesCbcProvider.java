package io.davit.storage.encryption.provider;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;

/**
 * The {@code aescbc} provider, with PKCS #7 padding. It has no authentication tag, so tampering is detected only
 * because a decrypted block is no longer text. Values must therefore be single-line text.
 */
final class AesCbcProvider extends AesProvider {

    private static final String ALGORITHM = "AES/CBC/PKCS5Padding";
    private static final int BLOCK_SIZE = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    AesCbcProvider(byte[] prefix, SecretKey key) {
        super(prefix, key);
    }

    @Override
    public byte[] encrypt(byte[] associatedData, byte[] value) throws GeneralSecurityException {
        byte[] iv = new byte[BLOCK_SIZE];
        RANDOM.nextBytes(iv);
        Cipher cipher = newCipher(Cipher.ENCRYPT_MODE, iv);
        byte[] stored = Arrays.copyOf(prefix, prefix.length + BLOCK_SIZE + cipher.getOutputSize(value.length));
        System.arraycopy(iv, 0, stored, prefix.length, BLOCK_SIZE);
        cipher.doFinal(value, 0, value.length, stored, prefix.length + BLOCK_SIZE);
        return stored;
    }

    @Override
    public byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException {
        int from = prefix.length + BLOCK_SIZE;
        if (stored.length < from + BLOCK_SIZE) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        byte[] value = newCipher(Cipher.DECRYPT_MODE, Arrays.copyOfRange(stored, prefix.length, from))
                .doFinal(stored, from, stored.length - from);
        requirePrintableUtf8(value);
        return value;
    }

    private static void requirePrintableUtf8(byte[] value) throws GeneralSecurityException {
        for (byte each : value) {
            if (each >= 0 && each < ' ') {
                throw new GeneralSecurityException("the decrypted data is not valid text");
            }
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value));
        } catch (CharacterCodingException e) {
            throw new GeneralSecurityException("the decrypted data is not valid text", e);
        }
    }

    private Cipher newCipher(int mode, byte[] iv) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        cipher.init(mode, key, new IvParameterSpec(iv));
        return cipher;
    }
}

package io.davit.admin.membership;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts strings with AES-256-GCM. The output is base64 of a random 12-byte nonce followed by the ciphertext. */
final class StringEncryption {

    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private StringEncryption() {}

    /** Generates a key in hexadecimal, like kubeadm's {@code --certificate-key}. */
    static String newKey() {
        return HexFormat.of().formatHex(randomBytes(32));
    }

    static String encrypt(String text, String key) {
        byte[] nonce = randomBytes(NONCE_LENGTH);
        try {
            byte[] sealed =
                    createCipher(Cipher.ENCRYPT_MODE, key, nonce).doFinal(text.getBytes(StandardCharsets.UTF_8));
            byte[] all = Arrays.copyOf(nonce, NONCE_LENGTH + sealed.length);
            System.arraycopy(sealed, 0, all, NONCE_LENGTH, sealed.length);
            return Base64.getEncoder().encodeToString(all);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each JDK has AES", e);
        }
    }

    /**
     * @throws GeneralSecurityException if the key is wrong or the ciphertext was modified
     */
    static String decrypt(String sealed, String key) throws GeneralSecurityException {
        byte[] all = Base64.getDecoder().decode(sealed);
        if (all.length < NONCE_LENGTH) {
            throw new GeneralSecurityException("the ciphertext is too short");
        }
        byte[] text = createCipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(all, NONCE_LENGTH))
                .doFinal(all, NONCE_LENGTH, all.length - NONCE_LENGTH);
        return new String(text, StandardCharsets.UTF_8);
    }

    private static Cipher createCipher(int mode, String key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode, new SecretKeySpec(HexFormat.of().parseHex(key), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}

package io.davit.repository.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts blocks in small frames, each bound to its offset in the pack. A frame is a random nonce, then the AES-GCM
 * ciphertext and its tag.
 *
 * <p>The JVM uses AES hardware instructions only after several thousand calls. With one call per megabyte, the first
 * gigabytes would take fifty times as long.
 */
public final class FrameCipher {

    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_LENGTH = 16;
    private static final int FRAME_PLAINTEXT_SIZE = 16 << 10;
    private static final int FRAME_CIPHERTEXT_SIZE = NONCE_LENGTH + FRAME_PLAINTEXT_SIZE + TAG_LENGTH;
    private static final SecureRandom RANDOM = new SecureRandom();

    private FrameCipher() {}

    public static int sealedLength(int plainLength) {
        return plainLength + Math.ceilDiv(plainLength, FRAME_PLAINTEXT_SIZE) * (NONCE_LENGTH + TAG_LENGTH);
    }

    /**
     * @param offset the block's offset in the pack
     */
    public static byte[] seal(SecretKey packKey, int offset, byte[] content) {
        byte[] sealed = new byte[sealedLength(content.length)];
        seal(packKey, offset, content, content.length, sealed, 0);
        return sealed;
    }

    /** Encrypts the first {@code length} bytes of the content into {@code sealed}, starting at index {@code start}. */
    public static void seal(SecretKey packKey, int offset, byte[] content, int length, byte[] sealed, int start) {
        int frames = Math.ceilDiv(length, FRAME_PLAINTEXT_SIZE);
        byte[] nonces = new byte[frames * NONCE_LENGTH];
        RANDOM.nextBytes(nonces);
        try {
            Cipher cipher = Cipher.getInstance(ALGORITHM);
            for (int frame = 0; frame < frames; frame++) {
                int from = frame * FRAME_PLAINTEXT_SIZE;
                int to = start + frame * FRAME_CIPHERTEXT_SIZE;
                System.arraycopy(nonces, frame * NONCE_LENGTH, sealed, to, NONCE_LENGTH);
                cipher.init(
                        Cipher.ENCRYPT_MODE,
                        packKey,
                        new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, sealed, to, NONCE_LENGTH));
                cipher.updateAAD(associatedData(offset, frame));
                cipher.doFinal(content, from, Math.min(FRAME_PLAINTEXT_SIZE, length - from), sealed, to + NONCE_LENGTH);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] open(SecretKey packKey, int offset, byte[] sealed) throws GeneralSecurityException {
        int frames = Math.ceilDiv(sealed.length, FRAME_CIPHERTEXT_SIZE);
        if (sealed.length - (frames - 1) * FRAME_CIPHERTEXT_SIZE < NONCE_LENGTH + TAG_LENGTH) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        byte[] content = new byte[sealed.length - frames * (NONCE_LENGTH + TAG_LENGTH)];
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        for (int frame = 0; frame < frames; frame++) {
            int from = frame * FRAME_CIPHERTEXT_SIZE;
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    packKey,
                    new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, sealed, from, NONCE_LENGTH));
            cipher.updateAAD(associatedData(offset, frame));
            cipher.doFinal(
                    sealed,
                    from + NONCE_LENGTH,
                    Math.min(FRAME_CIPHERTEXT_SIZE, sealed.length - from) - NONCE_LENGTH,
                    content,
                    frame * FRAME_PLAINTEXT_SIZE);
        }
        return content;
    }

    private static byte[] associatedData(int offset, int frame) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(offset)
                .putInt(frame)
                .array();
    }
}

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
    private static final int NONCE = 12;
    private static final int TAG = 16;
    private static final int PLAIN = 16 << 10;
    private static final int SEALED = NONCE + PLAIN + TAG;
    private static final SecureRandom RANDOM = new SecureRandom();

    private FrameCipher() {}

    public static int sealedLength(int plainLength) {
        return plainLength + Math.ceilDiv(plainLength, PLAIN) * (NONCE + TAG);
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
        int frames = Math.ceilDiv(length, PLAIN);
        byte[] nonces = new byte[frames * NONCE];
        RANDOM.nextBytes(nonces);
        try {
            Cipher cipher = Cipher.getInstance(ALGORITHM);
            for (int frame = 0; frame < frames; frame++) {
                int from = frame * PLAIN;
                int to = start + frame * SEALED;
                System.arraycopy(nonces, frame * NONCE, sealed, to, NONCE);
                cipher.init(Cipher.ENCRYPT_MODE, packKey, new GCMParameterSpec(TAG * Byte.SIZE, sealed, to, NONCE));
                cipher.updateAAD(place(offset, frame));
                cipher.doFinal(content, from, Math.min(PLAIN, length - from), sealed, to + NONCE);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] open(SecretKey packKey, int offset, byte[] sealed) throws GeneralSecurityException {
        int frames = Math.ceilDiv(sealed.length, SEALED);
        if (sealed.length - (frames - 1) * SEALED < NONCE + TAG) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        byte[] content = new byte[sealed.length - frames * (NONCE + TAG)];
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        for (int frame = 0; frame < frames; frame++) {
            int from = frame * SEALED;
            cipher.init(Cipher.DECRYPT_MODE, packKey, new GCMParameterSpec(TAG * Byte.SIZE, sealed, from, NONCE));
            cipher.updateAAD(place(offset, frame));
            cipher.doFinal(
                    sealed, from + NONCE, Math.min(SEALED, sealed.length - from) - NONCE, content, frame * PLAIN);
        }
        return content;
    }

    private static byte[] place(int offset, int frame) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(offset)
                .putInt(frame)
                .array();
    }
}

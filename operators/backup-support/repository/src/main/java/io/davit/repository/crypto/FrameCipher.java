package io.davit.repository.crypto;

import io.davit.storage.encryption.provider.AesGcm;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.SecretKey;

/**
 * Encrypts blocks in small frames, each bound to its offset in the pack.
 *
 * <p>The JVM uses AES hardware instructions only after several thousand calls. With one call per megabyte, the first
 * gigabytes would take fifty times as long.
 */
public final class FrameCipher {

    private static final int PLAIN = 16 << 10;
    private static final int SEALED = PLAIN + 28;
    private static final byte[] NOTHING = {};

    private FrameCipher() {}

    /**
     * @param offset the block's offset in the pack
     */
    public static byte[] seal(SecretKey packKey, int offset, byte[] content) {
        ByteArrayOutputStream sealed = new ByteArrayOutputStream(content.length + (content.length / PLAIN + 1) * 28);
        try {
            for (int from = 0; from < content.length; from += PLAIN) {
                byte[] frame = Arrays.copyOfRange(content, from, Math.min(content.length, from + PLAIN));
                sealed.writeBytes(AesGcm.encrypt(packKey, NOTHING, place(offset, from / PLAIN), frame));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return sealed.toByteArray();
    }

    public static byte[] open(SecretKey packKey, int offset, byte[] sealed) throws GeneralSecurityException {
        ByteArrayOutputStream content = new ByteArrayOutputStream(sealed.length);
        for (int from = 0; from < sealed.length; from += SEALED) {
            byte[] frame = Arrays.copyOfRange(sealed, from, Math.min(sealed.length, from + SEALED));
            content.writeBytes(AesGcm.decrypt(packKey, 0, place(offset, from / SEALED), frame));
        }
        return content.toByteArray();
    }

    private static byte[] place(int offset, int frame) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(offset)
                .putInt(frame)
                .array();
    }
}

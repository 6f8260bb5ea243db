package io.davit.repository.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.encryption.provider.AesGcm;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameCipherTest {

    private static final int FRAME_SIZE = 16 << 10;
    private static final int SEALED_FRAME_SIZE = FRAME_SIZE + 28;
    private static final int BLOCK_OFFSET = 77;

    private final SecretKey key = new DerivedKeys(new byte[KeyEncryptionKey.KEY_LENGTH_BYTES]).deriveFileKey("pack");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, FRAME_SIZE - 1, FRAME_SIZE, FRAME_SIZE + 1, 3 * FRAME_SIZE})
    void frameFormatIsBackwardCompatible(int size) throws GeneralSecurityException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);

        byte[] sealed = FrameCipher.seal(key, BLOCK_OFFSET, content);

        ByteArrayOutputStream opened = new ByteArrayOutputStream();
        Set<ByteBuffer> nonces = new HashSet<>();
        for (int from = 0; from < sealed.length; from += SEALED_FRAME_SIZE) {
            byte[] frame = Arrays.copyOfRange(sealed, from, Math.min(sealed.length, from + SEALED_FRAME_SIZE));
            byte[] associatedData = ByteBuffer.allocate(8)
                    .putInt(BLOCK_OFFSET)
                    .putInt(from / SEALED_FRAME_SIZE)
                    .array();
            opened.writeBytes(AesGcm.decrypt(key, 0, associatedData, frame));
            assertThat(nonces.add(ByteBuffer.wrap(frame, 0, 12))).isTrue();
        }
        assertThat(opened.toByteArray()).isEqualTo(content);
        assertThat(FrameCipher.open(key, BLOCK_OFFSET, sealed)).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 27, 28, SEALED_FRAME_SIZE - 1, SEALED_FRAME_SIZE + 5})
    void rejectsATruncatedFrame(int length) {
        byte[] truncated = Arrays.copyOf(FrameCipher.seal(key, BLOCK_OFFSET, new byte[2 * FRAME_SIZE]), length);

        assertThatThrownBy(() -> FrameCipher.open(key, BLOCK_OFFSET, truncated))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void rejectsABlockFromAnotherOffset() {
        byte[] sealed = FrameCipher.seal(key, BLOCK_OFFSET, new byte[10]);

        assertThatThrownBy(() -> FrameCipher.open(key, BLOCK_OFFSET + 1, sealed))
                .isInstanceOf(GeneralSecurityException.class);
    }
}

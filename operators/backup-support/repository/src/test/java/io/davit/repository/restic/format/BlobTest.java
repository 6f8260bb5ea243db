package io.davit.repository.restic.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.davit.repository.chunk.ContentHash;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobTest {

    private final ResticKey key = new ResticKey(randomBytes(ResticKey.KEY_LENGTH_BYTES));

    @ParameterizedTest
    @CsvSource({"100, true", "100, false", "300001, true", "300001, false"})
    void verificationReadsExactlyTheBlobAndDetectsDamage(int size, boolean compressed) throws IOException {
        byte[] content = randomBytes(size);
        byte[] stored = key.encrypt(compressed ? Zstd.compress(content) : content);
        Blob blob = new Blob(ContentHash.of(content), false, 0, stored.length, compressed ? size : 0);

        InputStream pack = new ByteArrayInputStream(Arrays.copyOf(stored, stored.length + 7));
        blob.verify(key, pack);
        assertThat(pack.available()).isEqualTo(7);

        for (int at : new int[] {0, ResticKey.NONCE_LENGTH, size / 2, stored.length - 1}) {
            byte[] flipped = stored.clone();
            flipped[at] ^= 1;
            assertDamaged(blob, flipped);
            assertDamaged(blob, Arrays.copyOf(stored, at));
        }
        assertDamaged(new Blob(ContentHash.of(stored), false, 0, stored.length, blob.uncompressedLength()), stored);
    }

    private void assertDamaged(Blob blob, byte[] stored) {
        assertThatThrownBy(() -> blob.verify(key, new ByteArrayInputStream(stored)))
                .isInstanceOf(FormatException.class);
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}

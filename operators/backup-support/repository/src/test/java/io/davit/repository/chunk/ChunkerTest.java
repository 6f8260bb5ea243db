package io.davit.repository.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkerTest {

    private final Chunker chunker = new Chunker(new DerivedKeys(new byte[KeyEncryptionKey.KEY_LENGTH_BYTES]));

    private List<byte[]> split(byte[] content) throws IOException {
        List<byte[]> chunks = new ArrayList<>();
        chunker.split(new ByteArrayInputStream(content), (chunk, only) -> chunks.add(chunk));
        return chunks;
    }

    private static byte[] randomBytes(int size) {
        byte[] content = new byte[size];
        new Random(3).nextBytes(content);
        return content;
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                0,
                1,
                Chunker.MIN_CHUNK_SIZE,
                Chunker.MIN_CHUNK_SIZE + 1,
                2 * Chunker.MAX_CHUNK_SIZE,
                2 * Chunker.MAX_CHUNK_SIZE + 1
            })
    void chunksConcatenateToTheInput(int size) throws IOException {
        byte[] content = randomBytes(size);
        ByteArrayOutputStream together = new ByteArrayOutputStream();
        split(content).forEach(together::writeBytes);
        assertThat(together.toByteArray()).isEqualTo(content);
    }

    /** Other boundaries would defeat deduplication against the runs that earlier releases wrote. */
    @Test
    void chunkBoundariesMatchEarlierReleases() throws IOException {
        byte[] content = randomBytes(24 << 20);
        Arrays.fill(content, 12 << 20, 18 << 20, (byte) 0);

        assertThat(split(content))
                .extracting(chunk -> chunk.length)
                .containsExactly(
                        1190925, 264010, 1377005, 1192674, 1483321, 1253922, 1171290, 1283067, 1190323, 1644142,
                        4194304, 2659459, 1119373, 2028204, 1299630, 1057450, 756725);
    }

    @Test
    void sizesAreNearTheAverage() throws IOException {
        List<byte[]> chunks = split(randomBytes(24 << 20));
        assertThat(chunks).hasSizeBetween(14, 36);
        assertThat(chunks.subList(0, chunks.size() - 1))
                .allSatisfy(
                        chunk -> assertThat(chunk.length).isBetween(Chunker.MIN_CHUNK_SIZE, Chunker.MAX_CHUNK_SIZE));
    }

    @Test
    void anInsertedByteChangesFewChunks() throws IOException {
        byte[] before = randomBytes(12 << 20);
        byte[] after = new byte[before.length + 1];
        int at = before.length / 2;
        System.arraycopy(before, 0, after, 0, at);
        System.arraycopy(before, at, after, at + 1, before.length - at);

        Set<ContentHash> originalHashes = new HashSet<>();
        split(before).forEach(chunk -> originalHashes.add(ContentHash.of(chunk, chunk.length)));
        assertThat(split(after))
                .filteredOn(chunk -> !originalHashes.contains(ContentHash.of(chunk, chunk.length)))
                .hasSizeBetween(1, 3);
    }

    @Test
    void splitsUniformData() throws IOException {
        assertThat(split(new byte[9 << 20])).hasSizeBetween(3, 36);
    }
}

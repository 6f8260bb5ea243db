package io.davit.copies.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompleteArchiveStreamTest {

    /** The first bytes of an archive with 15,872 bytes of entries, followed by zeros. */
    private static InputStream archive(int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, 0, Math.min(length, 15_872), (byte) 1);
        return new CompleteArchiveStream(new ByteArrayInputStream(bytes));
    }

    @Test
    void acceptsAnArchiveThatEndsWithTwoBlocksOfZeros() throws IOException {
        assertThat(archive(16_896).readAllBytes()).hasSize(16_896);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8_192, 16_384, 17_000})
    void rejectsATruncatedArchive(int length) {
        assertThatIOException()
                .isThrownBy(archive(length)::readAllBytes)
                .withMessageContaining("before the archive was complete");
    }
}

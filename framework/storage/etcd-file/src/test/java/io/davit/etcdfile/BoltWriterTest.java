package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoltWriterTest {

    @TempDir
    Path tempDir;

    /** Writes enough for two levels of branch pages, and values that are larger than a page. */
    @Test
    void writesDatabaseThatEtcdDatabaseCanRead() throws IOException {
        int count = 100_000;
        Path file = tempDir.resolve("db");
        try (BoltWriter writer = new BoltWriter(file)) {
            try (BoltWriter.Bucket bucket = writer.startBucket("numbers")) {
                for (int i = 0; i < count; i++) {
                    bucket.put(encodeInt(i), new byte[i % 10_000 == 0 ? 9000 : i % 7]);
                }
            }
            writer.startBucket("nothing").close();
            writer.finish();
        }
        List<Integer> sizes = new ArrayList<>();
        try (EtcdDatabase database = EtcdDatabase.open(file)) {
            assertThat(database.buckets()).containsExactly("nothing", "numbers");
            database.forEachEntry("numbers", (key, value) -> {
                assertThat(key).isEqualTo(encodeInt(sizes.size()));
                sizes.add(value.length);
            });
        }
        assertThat(sizes).hasSize(count).startsWith(9000, 1, 2, 3, 4, 5, 6, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1400, 2100, 4100, 8200, 200_000})
    void takesLittleMoreSpaceThanItsEntries(int valueBytes) throws IOException {
        int count = 4_000_000 / valueBytes;
        Path file = tempDir.resolve("db");
        try (BoltWriter writer = new BoltWriter(file)) {
            try (BoltWriter.Bucket bucket = writer.startBucket("numbers")) {
                for (int i = 0; i < count; i++) {
                    bucket.put(encodeInt(i), new byte[valueBytes]);
                }
            }
            writer.finish();
        }

        long entryBytes = (long) count * (BoltPage.ELEMENT_SIZE + Integer.BYTES + valueBytes);
        assertThat(Files.size(file)).isBetween(entryBytes, entryBytes * 105 / 100);
        List<Integer> sizes = new ArrayList<>();
        try (EtcdDatabase database = EtcdDatabase.open(file)) {
            database.forEachEntry("numbers", (key, value) -> sizes.add(value.length));
        }
        assertThat(sizes).hasSize(count).containsOnly(valueBytes);
    }

    private static byte[] encodeInt(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}

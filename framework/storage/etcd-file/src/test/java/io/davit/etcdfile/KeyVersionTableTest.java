package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyVersionTableTest {

    private static final int KEY_COUNT = 10_000;

    /** Each key is written twice, and then every second one is deleted. */
    @Test
    void findsLatestWritesInMultiplePassesWhenTableIsFull(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("db");
        try (BoltWriter writer = new BoltWriter(file)) {
            try (BoltWriter.Bucket bucket = writer.startBucket("key")) {
                for (int i = 0; i < 2 * KEY_COUNT; i++) {
                    bucket.put(new RevisionKey(i + 1, 0, false).toBytes(), encodeKeyValue(i % KEY_COUNT));
                }
                for (int key = 0; key < KEY_COUNT; key += 2) {
                    bucket.put(new RevisionKey(2 * KEY_COUNT + 1, key, true).toBytes(), encodeKeyValue(key));
                }
            }
            writer.finish();
        }

        try (EtcdDatabase database = EtcdDatabase.open(file)) {
            assertThat(database.findLatestWritesAt(2 * KEY_COUNT, new KeyVersionTable(1024)).stream()
                            .toArray())
                    .isEqualTo(IntStream.range(KEY_COUNT, 2 * KEY_COUNT).toArray());
            assertThat(database.findLatestWritesAt(2 * KEY_COUNT + 1, new KeyVersionTable(1024)).stream()
                            .toArray())
                    .isEqualTo(IntStream.range(KEY_COUNT, 2 * KEY_COUNT)
                            .filter(i -> i % 2 == 1)
                            .toArray());
        }
    }

    /** Protobuf's field 1 with five bytes. */
    private static byte[] encodeKeyValue(int key) {
        return "\n\5%05d".formatted(key).getBytes(StandardCharsets.US_ASCII);
    }
}

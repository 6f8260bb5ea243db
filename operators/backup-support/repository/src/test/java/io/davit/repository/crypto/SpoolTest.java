package io.davit.repository.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.error.RepositoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {

    private static byte[] randomContent(int number) {
        byte[] content = new byte[300_000 + number];
        new Random(number).nextBytes(content);
        return content;
    }

    @Test
    void roundTripsConcurrentWritesAndDeletesTempFile(@TempDir Path directory) {
        try (Spool spool = new Spool(directory)) {
            List<Supplier<byte[]>> parts = IntStream.range(0, 30)
                    .parallel()
                    .mapToObj(i -> spool.add(randomContent(i)))
                    .toList();

            for (int i = 0; i < parts.size(); i++) {
                assertThat(parts.get(i).get()).isEqualTo(randomContent(i));
            }
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void spillsOnlyLargeDataToDisk(@TempDir Path directory) {
        Path missing = directory.resolve("missing");
        try (Spool spool = new Spool(missing)) {
            assertThat(spool.add(randomContent(0)).get()).isEqualTo(randomContent(0));

            assertThatThrownBy(() -> IntStream.range(0, 30).forEach(i -> spool.add(randomContent(i))))
                    .isInstanceOf(RepositoryException.class)
                    .hasMessageContaining("cannot write a temporary file in " + missing);
        }
    }
}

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

    private static byte[] content(int number) {
        byte[] content = new byte[300_000 + number];
        new Random(number).nextBytes(content);
        return content;
    }

    @Test
    void returnsWhatManyThreadsAddedAndLeavesNoFile(@TempDir Path directory) {
        try (Spool spool = new Spool(directory)) {
            List<Supplier<byte[]>> parts = IntStream.range(0, 30)
                    .parallel()
                    .mapToObj(i -> spool.add(content(i)))
                    .toList();

            for (int i = 0; i < parts.size(); i++) {
                assertThat(parts.get(i).get()).isEqualTo(content(i));
            }
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void spillsOnlyLargeDataToDisk(@TempDir Path directory) {
        Path missing = directory.resolve("missing");
        try (Spool spool = new Spool(missing)) {
            assertThat(spool.add(content(0)).get()).isEqualTo(content(0));

            assertThatThrownBy(() -> IntStream.range(0, 30).forEach(i -> spool.add(content(i))))
                    .isInstanceOf(RepositoryException.class)
                    .hasMessageContaining("cannot write a temporary file in " + missing);
        }
    }
}

package io.davit.etcd.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {

    @TempDir
    private Path folder;

    @Test
    void deletesLeftoversOfAKilledProcess() throws IOException {
        Path left = Files.createDirectory(folder.resolve("davit-etcd-snapshot-1"));
        Files.createFile(left.resolve("lock"));
        Files.writeString(left.resolve("snapshot.db"), "every Secret");
        Path another = Files.createDirectory(folder.resolve("somebody-else"));

        try (ScratchDirectory used = ScratchDirectory.create(folder);
                ScratchDirectory next = ScratchDirectory.create(folder)) {
            assertThat(left).doesNotExist();
            assertThat(another).exists();
            assertThat(used.resolve("")).exists();
            assertThat(next.resolve("")).exists();
        }
        assertThat(folder.toFile().list()).containsExactly("somebody-else");
    }
}

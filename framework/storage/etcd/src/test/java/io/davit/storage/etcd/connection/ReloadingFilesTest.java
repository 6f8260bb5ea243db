package io.davit.storage.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadingFilesTest {

    @TempDir
    Path directory;

    @Test
    void reloadsChangedFileAndKeepsLastValidValue() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "one");
        ReloadingFiles<String> content = new ReloadingFiles<>(List.of(file), () -> Files.readString(file));
        assertThat(content.get()).isEqualTo("one");

        Files.writeString(file, "two");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1));
        assertThat(content.get()).isEqualTo("two");

        Files.delete(file);
        assertThat(content.get()).isEqualTo("two");
    }
}

package io.davit.model.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.file.PortableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {

    @Test
    void doesNotReuseALeftoverTemporaryFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("key"), "old");
        Path leftover = Files.writeString(directory.resolve("key.new"), "left by a crash");

        AtomicFiles.replaceSynced(file, "new", PortableFiles.ownerOnlyFile(file));

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(leftover).doesNotExist();
    }

    @Test
    void keepsTheOldContentIfWritingFails(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("key"), "old");
        Path part = directory.resolve("key.part");

        assertThatThrownBy(() -> AtomicFiles.replace(file, part, temporary -> {
                    Files.writeString(temporary, "ne");
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");

        assertThat(file).hasContent("old");
        assertThat(part).doesNotExist();
    }
}

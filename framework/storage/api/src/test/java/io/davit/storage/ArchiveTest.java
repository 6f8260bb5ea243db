package io.davit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {

    @TempDir
    Path tempDir;

    @Test
    void rejectsEntryOutsideTargetDirectory() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("../outside"));
        }
        Path directory = Files.createDirectory(tempDir.resolve("inside"));

        assertThatThrownBy(() -> Archive.read(new ByteArrayInputStream(bytes.toByteArray()), directory))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("../outside");
        assertThat(tempDir.resolve("outside")).doesNotExist();
    }
}

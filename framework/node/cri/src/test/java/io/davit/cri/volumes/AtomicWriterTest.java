package io.davit.cri.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.cri.volumes.AtomicWriter.FileContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class AtomicWriterTest {

    @TempDir
    Path volume;

    private static FileContent fileContent(String text) {
        return FileContent.of(text.getBytes(UTF_8), 0640);
    }

    @Test
    void replacesAllFilesAndRemovesOldDataDirectoryOnUpdate() throws IOException {
        AtomicWriter.write(
                volume, Map.of("gone", fileContent("1"), "deep/kept", fileContent("1")), null, Instant.EPOCH);
        AtomicWriter.write(volume, Map.of("deep/kept", fileContent("2")), null, Instant.EPOCH.plusSeconds(1));

        assertThat(volume.toFile().list())
                .containsExactlyInAnyOrder("deep", "..data", "..1970_01_01_00_00_01.000000000");
        assertThat(volume.resolve("deep/kept")).hasContent("2");
        assertThat(Files.readSymbolicLink(volume.resolve("deep"))).hasToString("..data/deep");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(volume.resolve("deep/kept"))))
                .isEqualTo("rw-r-----");
    }

    @Test
    void rejectsPathTraversalOutsideVolume() {
        assertThatThrownBy(() -> AtomicWriter.write(volume, Map.of("a/../../b", fileContent("1")), null, Instant.EPOCH))
                .hasMessageContaining("invalid path");
    }
}

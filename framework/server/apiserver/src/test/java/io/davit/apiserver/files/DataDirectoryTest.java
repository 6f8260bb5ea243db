package io.davit.apiserver.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir
    Path tempDir;

    @Test
    void createsAMissingDirectory() {
        try (DataDirectory directory = DataDirectory.open(tempDir.resolve("a/b"), "--data")) {
            assertThat(directory.storeDirectory()).isEqualTo(tempDir.resolve("a/b/store"));
        }
        assertThat(tempDir.resolve("a/b")).isDirectory();
    }

    @Test
    void makesItsOwnDirectoryPrivateAndLeavesAnotherAlone() throws IOException {
        Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxr-xr-x");
        Path existing = tempDir.resolve("existing");
        Path foreign = tempDir.resolve("foreign");
        Files.createDirectories(existing.resolve("store"));
        Files.createDirectories(foreign.resolve("photos"));
        for (Path each : List.of(existing, foreign)) {
            Files.setPosixFilePermissions(each, open);
        }

        for (Path each : List.of(existing, tempDir.resolve("new"))) {
            DataDirectory.open(each, "--data").close();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .isEqualTo("rwx------");
        }
        assertThatThrownBy(() -> DataDirectory.open(foreign, "--data")).isInstanceOf(UnusableFileException.class);
        assertThat(Files.getPosixFilePermissions(foreign)).isEqualTo(open);
    }

    @Test
    void isLockedUntilClosed() {
        Path path = tempDir.resolve("data");
        DataDirectory first = DataDirectory.open(path, "--data");

        assertThatThrownBy(() -> DataDirectory.open(path, "--data"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("the data directory " + path + " is in use by another Davit (process "
                        + ProcessHandle.current().pid() + "): stop that one, or choose another directory with --data");
        first.close();
        DataDirectory.open(path, "--data").close();
    }

    @Test
    void rejectsARegularFile() throws IOException {
        Path file = Files.writeString(tempDir.resolve("file"), "text");

        assertThatThrownBy(() -> DataDirectory.open(file, "--data"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("cannot use the data directory " + file + ": " + file + " is a file");
    }

    @Test
    void acceptsDirectoryContainingOnlyBackupFiles() throws IOException {
        Files.writeString(tempDir.resolve("backup.key"), "key");
        DataDirectory.open(tempDir, "--data").close();
        Files.createDirectory(tempDir.resolve("backups"));
        DataDirectory.open(tempDir, "--data").close();
        assertThat(tempDir.resolve("backup.key")).hasContent("key");
    }

    @Test
    void acceptsTheLibrariesOfANewProject() throws IOException {
        Path libraries = Files.createDirectories(tempDir.resolve("repository/io/davit"));

        DataDirectory.open(tempDir, "--data").close();

        assertThat(libraries).isDirectory();
    }

    @Test
    void rejectsNonEmptyDirectoryWithoutDavitData() throws IOException {
        Files.writeString(tempDir.resolve("thesis.txt"), "Chapter 1");

        assertThatThrownBy(() -> DataDirectory.open(tempDir, "--data"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("is not a Davit data directory and not empty (it has thesis.txt)");
        assertThat(tempDir).isDirectoryNotContaining("glob:**lock");
    }
}

package io.davit.apiserver.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileBlobStoreTest extends BlobStoreContract {

    @TempDir
    private Path directory;

    @Override
    BlobStore newBlobStore() {
        return new FileBlobStore(directory.resolve("backups"));
    }

    @Test
    void filesAreReadableOnlyByTheOwner() throws IOException {
        newBlobStore().create("runs/a", "one".getBytes(UTF_8));
        try (Stream<Path> files = Files.walk(directory.resolve("backups"))) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void deletesStaleTempFiles() throws IOException {
        Path unfinished = Files.createDirectories(directory.resolve("backups/.unfinished"));
        Path old = Files.write(unfinished.resolve("old"), new byte[10]);
        Path fresh = Files.write(unfinished.resolve("fresh"), new byte[10]);
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(2))));

        BlobStore blobStore = newBlobStore();
        assertThat(blobStore.list("")).isEmpty();
        blobStore.create("runs/a", new byte[1]);
        assertThat(old).doesNotExist();
        assertThat(fresh).exists();
    }

    @Test
    void treatsExistingLinkToSameFileAsSuccess() throws IOException {
        Path unfinished = Files.write(directory.resolve("unfinished"), new byte[1]);
        Path target = Files.createLink(directory.resolve("target"), unfinished);
        assertThat(FileBlobStore.linkIfAbsent(unfinished, target)).isTrue();
        Path other = Files.write(directory.resolve("other"), new byte[1]);
        assertThat(FileBlobStore.linkIfAbsent(other, target)).isFalse();
    }

    @Test
    void reportsAConflictingFile() throws IOException {
        Files.write(directory.resolve("backups"), new byte[1]);
        assertThatThrownBy(() -> newBlobStore().create("runs/a", new byte[1]))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Unavailable))
                .hasMessageContaining(directory.resolve("backups").toString());
    }

    @Test
    void reportsAFullDiskAsNoSpace() {
        IOException full = new IOException("No space left on device");
        assertThat(FileBlobStore.translateException("write", directory, full).reason())
                .isEqualTo(Reason.NoSpace);
    }
}

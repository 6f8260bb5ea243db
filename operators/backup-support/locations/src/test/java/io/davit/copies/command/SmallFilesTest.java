package io.davit.copies.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores the archives of the machine's GNU tar. */
@Tag("e2e")
class SmallFilesTest {

    @TempDir
    Path temp;

    @Test
    void aSecondBackupStoresLittleMoreThanTheChangedFiles() throws Exception {
        Path from = Files.createDirectory(temp.resolve("from"));
        Path to = Files.createDirectory(temp.resolve("to"));
        SampleVolume volume = SampleVolume.ofSmallFiles(1000);
        volume.create(from);
        long first = transfer("backup", "first", from);
        volume.changeOnePercent(from);

        long both = transfer("backup", "second", from);
        transfer("restore", "second", to);

        assertThat(both - first).isLessThan(first / 10);
        Process diff = new ProcessBuilder("diff", "-rq", from.toString(), to.toString()).start();
        assertThat(diff.getInputStream()).isEmpty();
        assertThat(diff.waitFor()).isZero();
    }

    /** Returns the size of the location afterward. */
    private long transfer(String operation, String name, Path directory) throws Exception {
        Path location = temp.resolve("location");
        LocalVolumeTransfer.main(new String[] {operation, location.toString(), name, directory.toString()});
        return new FileBlobStore(location)
                .list("").stream().mapToLong(BlobStore.BlobInfo::size).sum();
    }
}

package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores the archives of the machine's GNU tar. */
@Tag("e2e")
class SmallFilesTest {

    @TempDir
    Path temp;

    @Test
    void deduplicatesUnchangedFilesInSecondBackup() throws Exception {
        Path from = Files.createDirectory(temp.resolve("from"));
        Path to = Files.createDirectory(temp.resolve("to"));
        writeEveryNthFile(from, 1);
        long first = transfer("backup", "first", from);
        writeEveryNthFile(from, 100);

        long both = transfer("backup", "second", from);
        transfer("restore", "second", to);

        assertThat(both - first).isLessThan(first / 10);
        Process diff = new ProcessBuilder("diff", "-rq", from.toString(), to.toString()).start();
        assertThat(diff.getInputStream()).isEmpty();
        assertThat(diff.waitFor()).isZero();
    }

    /** Writes every nth of 1,000 files. */
    private static void writeEveryNthFile(Path directory, int nth) throws IOException {
        Random random = new Random(nth);
        for (int number = 0; number < 1000; number += nth) {
            byte[] content = new byte[random.nextInt(16, 10_000)];
            random.nextBytes(content);
            Files.write(directory.resolve("file-" + number), content);
        }
    }

    /** Returns the size of the location afterward. */
    private long transfer(String operation, String name, Path directory) throws Exception {
        Path location = temp.resolve("location");
        LocalVolumeTransfer.main(new String[] {operation, location.toString(), name, directory.toString()});
        return new FileBlobStore(location)
                .list("").stream().mapToLong(BlobStore.BlobInfo::size).sum();
    }
}

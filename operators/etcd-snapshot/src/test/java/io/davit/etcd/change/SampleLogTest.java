package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleLogTest {

    @AutoClose
    private Repository repository;

    private FileBlobStore files;
    private ChangeLog changeLog;

    @BeforeEach
    void open(@TempDir Path folder) {
        files = new FileBlobStore(folder);
        repository = Repository.open(
                files, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system());
        changeLog = new ChangeLog(repository, "history");
    }

    private static RevisionSample sample(long second) {
        return new RevisionSample(second, Instant.ofEpochSecond(second), Instant.ofEpochSecond(second, 5));
    }

    private List<RevisionSample> readAll() {
        List<RevisionSample> samples = new ArrayList<>();
        changeLog.samples().forEachSince(Instant.EPOCH, samples::add);
        return samples;
    }

    /** Existing repositories hold these bytes under this name and number, so they must never change. */
    @Test
    void writesTheStoredFormat() {
        changeLog.samples().add(List.of(sample(1)));

        assertThat(HexFormat.of()
                        .formatHex(repository.journal("history/samples").read(1_000_000_000)))
                .isEqualTo("0a0e0801108094ebdc03188594ebdc03");
    }

    @Test
    void keepsTheRecordsOfTwoWritersThatStartAtTheSameTime() {
        changeLog.samples().add(List.of(sample(1)));
        changeLog.samples().add(List.of(sample(1), sample(2)));

        assertThat(readAll()).containsExactly(sample(1), sample(1), sample(2));
    }

    @Test
    void mergesPrunesAndDeletesItsRecords() {
        for (int second = 1; second <= 8; second += 2) {
            changeLog.samples().add(List.of(sample(second)));
            changeLog.samples().add(List.of(sample(second + 1)));
            changeLog.mergeSegments();
        }
        assertThat(files.list("journals/")).hasSize(4);
        assertThat(readAll()).extracting(RevisionSample::revision).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        assertThat(changeLog.highestRevision()).isEqualTo(8);

        changeLog.samples().deleteBefore(Instant.ofEpochSecond(6));
        assertThat(readAll()).extracting(RevisionSample::revision).containsExactly(3L, 4L, 5L, 6L, 7L, 8L);

        changeLog.delete();
        assertThat(files.list("journals/")).isEmpty();
    }
}

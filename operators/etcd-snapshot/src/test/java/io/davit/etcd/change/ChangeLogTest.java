package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeLogTest {

    private static final int SEGMENT_COUNT = 40;

    @TempDir
    private Path folder;

    private FileBlobStore blobStore;
    private ChangeLog changeLog;

    @BeforeEach
    void open() {
        blobStore = new FileBlobStore(folder);
        Repository repository = Repository.open(
                blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system());
        changeLog = new ChangeLog(repository, "shop/etcd");
        for (long after = 10; after < 10 + SEGMENT_COUNT; after++) {
            assertThat(changeLog.addSegment(segment(after, after + 1))).isTrue();
        }
    }

    private static ChangeLogSegment segment(long after, long last) {
        List<KeyChange> changes = LongStream.rangeClosed(after + 1, last)
                .mapToObj(revision -> KeyChange.put(revision, 0, ByteString.copyFromUtf8("value " + revision)))
                .toList();
        return new ChangeLogSegment(after, last, changes, Map.of(after, 60L));
    }

    private List<Long> readRevisions(long after, long until) throws IOException {
        List<Long> found = new ArrayList<>();
        ChangeSet changes = changeLog.changesAfter(after, until);
        changes.forEach(change -> found.add(change.revision()));
        assertThat(changes.lastRevision()).isEqualTo(found.isEmpty() ? after : found.getLast());
        return found;
    }

    @Test
    void tellsItsOwnRepeatedWriteFromThatOfAnotherRecorder() {
        assertThat(changeLog.addSegment(segment(10, 11))).isTrue();
        assertThat(changeLog.addSegment(segment(10, 12))).isFalse();
        assertThat(changeLog.endOfSegment(10)).isEqualTo(11);
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private int countJournalFiles() {
        return blobStore.list("journals/").size();
    }

    @Test
    void mergedSegmentsHaveTheSameChanges() throws IOException {
        changeLog.mergeSegments();

        assertThat(countJournalFiles()).as("two links and a marker").isEqualTo(3);
        assertThat(readRevisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
        assertThat(readRevisions(23, 30)).isEqualTo(range(24, 30));
        assertThat(changeLog.changesAfter(10, Long.MAX_VALUE).leaseTtls()).hasSize(SEGMENT_COUNT);
        assertThat(changeLog.lastRevision()).contains(50L);
        assertThat(changeLog.addSegment(segment(50, 51))).isTrue();
        assertThat(readRevisions(49, Long.MAX_VALUE)).isEqualTo(range(50, 51));
    }

    @Test
    void stopsAtMissingSegmentAfterMerge() throws IOException {
        assertThat(changeLog.addSegment(segment(60, 70))).isTrue();
        assertThat(changeLog.addSegment(segment(70, 80))).isTrue();
        assertThat(changeLog.addSegment(segment(80, 81))).isTrue();
        changeLog.mergeSegments();

        assertThat(readRevisions(20, Long.MAX_VALUE)).isEqualTo(range(21, 50));
        assertThat(readRevisions(60, Long.MAX_VALUE)).isEqualTo(range(61, 81));
    }

    /** An old leader wakes up, and the numbers that would have stopped it are free again. */
    @Test
    void deduplicatesSegmentsRewrittenAfterAMerge() throws IOException {
        changeLog.mergeSegments();
        assertThat(changeLog.addSegment(segment(20, 33))).isTrue();
        assertThat(changeLog.addSegment(segment(33, 34))).isTrue();

        assertThat(readRevisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
        assertThat(readRevisions(25, Long.MAX_VALUE)).isEqualTo(range(26, 50));
        changeLog.mergeSegments();
        assertThat(readRevisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
    }

    @Test
    void resumesAnInterruptedMerge() throws IOException {
        changeLog.mergeSegments();
        for (long after = 10; after < 20; after++) {
            changeLog.addSegment(segment(after, after + 1));
        }
        changeLog.mergeSegments();

        assertThat(countJournalFiles()).as("two links and a marker").isEqualTo(3);
        assertThat(readRevisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
    }

    @Test
    void reportsTheRevisionsOfAMissingSegment() {
        blobStore.delete(segmentFile(20));

        assertThat(changeLog.changesAfter(10, Long.MAX_VALUE).lastRevision()).isEqualTo(20);
        assertThat(changeLog.changesAfter(10, Long.MAX_VALUE).corruptionMessage())
                .contains("the changes of revisions 21 to 21 are missing");
        assertThat(changeLog.changesAfter(10, 20).corruptionMessage()).isEmpty();
        assertThat(changeLog.changesAfter(21, Long.MAX_VALUE).corruptionMessage())
                .isEmpty();
    }

    @Test
    void detectsAMissingLastSegmentEvenIfMerged() {
        String last = segmentFile(49);
        changeLog.mergeSegments();
        blobStore.delete(last);

        assertThat(changeLog.changesAfter(10, Long.MAX_VALUE).corruptionMessage())
                .contains("the changes of revisions 50 to 50 are missing");
    }

    @Test
    void reportsACorruptSegmentOnlyWithinTheRequestedRevisions() {
        String file = segmentFile(20);
        blobStore.delete(file);
        blobStore.create(file, new byte[100]);

        assertThat(changeLog
                        .changesAfter(10, Long.MAX_VALUE)
                        .corruptionMessage()
                        .orElseThrow())
                .contains("the changes after revision 20 are damaged", file);
        assertThat(changeLog.changesAfter(21, Long.MAX_VALUE).corruptionMessage())
                .isEmpty();
    }

    /** The file of the link after a revision, which is larger than the marker of that revision. */
    private String segmentFile(long after) {
        return blobStore.list("journals/").stream()
                .filter(file -> file.name().endsWith("%016x".formatted(after)))
                .max(Comparator.comparing(BlobStore.BlobInfo::size))
                .orElseThrow()
                .name();
    }

    @Test
    void deletesSegmentsThatNoSnapshotNeeds() throws IOException {
        changeLog.mergeSegments();
        for (long after = 50; after < 60; after++) {
            changeLog.addSegment(segment(after, after + 1));
        }
        changeLog.mergeSegments();
        changeLog.deleteBefore(55);

        assertThat(readRevisions(55, Long.MAX_VALUE)).isEqualTo(range(56, 60));
        assertThat(countJournalFiles()).as("two links and a marker").isEqualTo(3);
        changeLog.delete();
        assertThat(countJournalFiles()).isZero();
    }
}

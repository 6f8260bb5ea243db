package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.etcdfile.Finding.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Corruption that {@code etcdctl snapshot status} misses or crashes on. */
class SnapshotCorruptionTest {

    private static final int PAGE_SIZE = 4096;
    private static final int CHECKSUM_SIZE = 32;

    @TempDir
    Path tempDir;

    @Test
    void reportsChecksumMismatchForChangedValue() throws IOException {
        byte[] bytes = recordedSnapshotBytes();
        bytes[lastIndexOf(bytes, "pod 50 of round 3")] ^= 1;
        assertThat(verify(bytes))
                .containsExactly(new Finding(
                        Kind.WRONG_CHECKSUM,
                        snapshotPath()
                                + " has changed since it was saved: its content does not match its SHA-256 checksum"));
    }

    @Test
    void detectsAMissingChecksum() throws IOException {
        assertThat(verify(withoutChecksum(recordedSnapshotBytes())))
                .containsExactly(new Finding(
                        Kind.NO_CHECKSUM,
                        snapshotPath() + " has no SHA-256 checksum, so its integrity cannot be verified; etcd"
                                + " restores it only with --skip-hash-check"));
    }

    @Test
    void detectsTruncation() throws IOException {
        byte[] bytes = recordedSnapshotBytes();
        int databaseSize = bytes.length - CHECKSUM_SIZE;
        assertThat(verify(Arrays.copyOf(bytes, 50_000)))
                .containsExactly(new Finding(
                        Kind.CUT_OFF,
                        snapshotPath() + " is truncated: only 50000 of " + databaseSize
                                + " bytes of the database are present"));
    }

    @Test
    void rejectsAFileThatIsNotASnapshot() throws IOException {
        assertThat(verify(new byte[0]))
                .containsExactly(
                        new Finding(Kind.NOT_A_SNAPSHOT, snapshotPath() + " is not an etcd snapshot: it is empty"));
        assertThat(verify("apiVersion: v1\n".repeat(1000).getBytes(StandardCharsets.UTF_8)))
                .containsExactly(new Finding(
                        Kind.NOT_A_SNAPSHOT,
                        snapshotPath() + " is not an etcd snapshot, or its first two pages are damaged"));
    }

    @Test
    void toleratesOneCorruptMetaPage() throws IOException {
        byte[] bytes = withoutChecksum(recordedSnapshotBytes());
        bytes[40] ^= 1;
        assertThat(verify(bytes))
                .contains(new Finding(
                        Kind.STRUCTURE,
                        snapshotPath()
                                + " is damaged at byte 0: this meta page has an invalid checksum; the other meta page"
                                + " is valid"));
        assertThat(dumpContent(bytes)).isEqualTo(dumpContent(recordedSnapshotBytes()));
    }

    @Test
    void detectsGapInKeyVersions() throws IOException {
        byte[] bytes = withoutChecksum(recordedSnapshotBytes());
        // The version field follows the key and two revisions of one byte each.
        int version =
                lastIndexOf(bytes, "/registry/pods/default/pod-50") + "/registry/pods/default/pod-50".length() + 5;
        assertThat(bytes[version]).isEqualTo((byte) 3);
        bytes[version] = 7;
        assertThat(verify(bytes)).extracting(Finding::kind).contains(Kind.HISTORY);
    }

    /** The key is field 1 and the value field 5, both with their length. */
    @Test
    void detectsAWrongProtobufWireType() throws IOException {
        for (int field : new int[] {1, 5}) {
            byte[] bytes = withoutChecksum(recordedSnapshotBytes());
            byte[] number = {(byte) (field << 3), -1, -1, -1, -1, 0x0f};
            System.arraycopy(number, 0, bytes, lastIndexOf(bytes, "/registry/pods/default/pod-50") - 2, number.length);
            assertThat(verify(bytes))
                    .extracting(Finding::message)
                    .anyMatch(message -> message.endsWith("expected an etcd protobuf message"));
        }
    }

    /** The checksum detects every change. Without it, reading still terminates, and reports only findings. */
    @Test
    @Timeout(120)
    void reportsFindingsWithoutCrashingOnRandomCorruption() throws IOException {
        byte[] original = recordedSnapshotBytes();
        Random random = new Random(20);
        for (int round = 0; round < 300; round++) {
            byte[] bytes = original.clone();
            int flips = 1 + random.nextInt(3);
            for (int i = 0; i < flips; i++) {
                bytes[corruptionOffset(bytes, random)] ^= (byte) (1 << random.nextInt(8));
            }
            if (round % 5 == 0) {
                bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            }
            if (!Arrays.equals(bytes, original)) {
                assertThat(verify(bytes))
                        .as("round " + round)
                        .isNotEmpty()
                        .allSatisfy(finding -> assertThat(finding.message())
                                .startsWith(snapshotPath() + " ")
                                .doesNotContain("Exception"));
            }
            verify(withoutChecksum(bytes));
            dumpContent(withoutChecksum(bytes));
        }
    }

    /** Prefers the positions of offsets and page references. */
    private static int corruptionOffset(byte[] bytes, Random random) {
        int page = random.nextInt(bytes.length / PAGE_SIZE) * PAGE_SIZE;
        return page + random.nextInt(random.nextBoolean() ? 64 : PAGE_SIZE);
    }

    private List<Finding> verify(byte[] bytes) throws IOException {
        try (EtcdDatabase snapshot = EtcdDatabase.open(Files.write(snapshotPath(), bytes))) {
            return snapshot.verify();
        }
    }

    /** Returns all readable content. */
    private String dumpContent(byte[] bytes) throws IOException {
        StringBuilder read = new StringBuilder();
        try (EtcdDatabase snapshot = EtcdDatabase.open(Files.write(snapshotPath(), bytes))) {
            read.append(snapshot.revision()).append(snapshot.leases());
            for (KeyValue key : snapshot.list("", 0)) {
                read.append(key).append(ByteBuffer.wrap(key.value()).hashCode());
            }
            snapshot.get("/registry/large").ifPresent(read::append);
        } catch (DamagedException e) {
            read.append(e.finding());
        }
        return read.toString();
    }

    private Path snapshotPath() {
        return tempDir.resolve("snapshot.db");
    }

    private static byte[] recordedSnapshotBytes() throws IOException {
        return RecordedSnapshot.ETCD_3_4.readSnapshotBytes();
    }

    private static byte[] withoutChecksum(byte[] bytes) {
        return Arrays.copyOf(bytes, Math.max(0, bytes.length - CHECKSUM_SIZE));
    }

    /** Finds the last occurrence, because free pages come first. */
    private static int lastIndexOf(byte[] bytes, String text) {
        int at = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf(text);
        assertThat(at).isPositive();
        return at;
    }
}

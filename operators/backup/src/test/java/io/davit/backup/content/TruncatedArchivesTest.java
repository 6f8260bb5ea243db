package io.davit.backup.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.backup.InMemoryRun;
import io.davit.backup.verification.BackupVerifier;
import io.davit.repository.run.Verification;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

class TruncatedArchivesTest {

    private static final String VOLUME_DATA_PATH = "volumes/shop/uploads/data";

    /** The files contain zeros, like the end marker. */
    private static byte[] archive(String... comments) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (String comment : comments) {
                TarArchiveEntry entry = new TarArchiveEntry("file");
                entry.addPaxHeader("comment", comment);
                entry.setSize(3000);
                tar.putArchiveEntry(entry);
                tar.write(new byte[3000]);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static InMemoryRun runWithEntry(String path, byte[] content) {
        InMemoryRun run = new InMemoryRun();
        run.add(path, content);
        return run;
    }

    private static boolean isTruncated(String path, byte[] content) throws IOException {
        InMemoryRun run = runWithEntry(path, content);
        return TruncatedArchives.isTruncated(run, run.entries().findFirst().orElseThrow());
    }

    @Test
    void detectsTruncationAtAnyPosition() throws IOException {
        byte[] complete = archive("first", "second", "third");

        assertThat(complete.length % 10_240).as("not padded, as by BusyBox").isPositive();
        assertThat(isTruncated(VOLUME_DATA_PATH, complete)).isFalse();
        for (int length = 0; length < complete.length; length += 128) {
            assertThat(isTruncated(VOLUME_DATA_PATH, Arrays.copyOf(complete, length)))
                    .as("%d of %d bytes", length, complete.length)
                    .isTrue();
        }
    }

    @Test
    void doesNotReportUnparsableDataAsTruncated() throws IOException {
        byte[] oversizedHeader = archive("n".repeat(2 << 20));

        assertThat(isTruncated(VOLUME_DATA_PATH, Arrays.copyOf(oversizedHeader, 2 << 20)))
                .isFalse();
        assertThat(isTruncated(VOLUME_DATA_PATH, "no archive ".repeat(100).getBytes(StandardCharsets.UTF_8)))
                .isFalse();
        assertThat(isTruncated("commands/shop/orders/data", new byte[1])).isFalse();
    }

    @Test
    void failsVerificationOfTruncatedArchive() throws IOException {
        byte[] complete = archive("first", "second");

        Verification verification = new BackupVerifier()
                .verify(runWithEntry(VOLUME_DATA_PATH, Arrays.copyOf(complete, complete.length - 1024)));

        assertThat(verification.passed()).isFalse();
        assertThat(verification.message())
                .isEqualTo(VOLUME_DATA_PATH + " is truncated: it lost its end during the backup");
        assertThat(new BackupVerifier()
                        .verify(runWithEntry(VOLUME_DATA_PATH, complete))
                        .passed())
                .isTrue();
    }
}

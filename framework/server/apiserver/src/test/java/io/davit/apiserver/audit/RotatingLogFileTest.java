package io.davit.apiserver.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingLogFileTest {

    private static final Clock FIXED_CLOCK = Clock.fixed(Instant.parse("2026-01-31T12:00:00Z"), ZoneOffset.UTC);

    @TempDir
    Path directory;

    @Test
    void rotatesFullFilesAndKeepsTheNewest() throws IOException {
        Files.writeString(directory.resolve("audit-2026-01-02T03-04-05.678.log"), "old");
        Files.writeString(directory.resolve("audit-notes.log"), "somebody else's");
        writeLargeLines(2, 0, true, "a", "b", "c", "d");

        assertThat(listFileNames())
                .containsExactly(
                        "audit-2026-01-31T12-00-00.001.log.gz",
                        "audit-2026-01-31T12-00-00.002.log.gz",
                        "audit-notes.log",
                        "audit.log");
        assertThat(Files.readString(directory.resolve("audit.log"))).startsWith("ddd");
        try (InputStream full =
                new GZIPInputStream(Files.newInputStream(directory.resolve("audit-2026-01-31T12-00-00.002.log.gz")))) {
            assertThat(new String(full.readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("ccc")
                    .hasSize(600_001);
        }
    }

    @Test
    void deletesExpiredFiles() throws IOException {
        Files.writeString(directory.resolve("audit-2026-01-20T00-00-00.000.log"), "old");
        Files.writeString(directory.resolve("audit-2026-01-30T00-00-00.000.log"), "young");
        writeLargeLines(0, 7, false, "a");

        assertThat(listFileNames()).containsExactly("audit-2026-01-30T00-00-00.000.log", "audit.log");
    }

    @Test
    void appendsToAnExistingLog() throws IOException {
        writeLargeLines(0, 0, false, "a");
        writeLargeLines(0, 0, false, "b");

        assertThat(listFileNames()).containsExactly("audit-2026-01-31T12-00-00.000.log", "audit.log");
    }

    @Test
    void reportsWhyALogCannotBeWritten() throws IOException {
        assertThatThrownBy(() -> RotatingLogFile.open(logOptions(directory, 0, 0, false), FIXED_CLOCK))
                .hasMessageEndingWith("is a directory: specify a file");
        Files.writeString(directory.resolve("file"), "");
        assertThatThrownBy(() ->
                        RotatingLogFile.open(logOptions(directory.resolve("file/audit.log"), 0, 0, false), FIXED_CLOCK))
                .isInstanceOf(AuditException.class)
                .hasMessageContaining("cannot be written");
    }

    /** Writes lines so long that only one fits into a file. */
    private void writeLargeLines(int backups, int days, boolean compress, String... letters) throws IOException {
        RotatingLogFile file =
                RotatingLogFile.open(logOptions(directory.resolve("audit.log"), backups, days, compress), FIXED_CLOCK);
        for (String letter : letters) {
            file.write((letter.repeat(600_000) + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        file.flush();
        file.close();
    }

    private static AuditOptions.Log logOptions(Path path, int backups, int days, boolean compress) {
        return new AuditOptions.Log(path, 1, backups, days, compress);
    }

    private List<String> listFileNames() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}

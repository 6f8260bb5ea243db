package io.davit.repository;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.gc.CollectionResult;
import io.davit.repository.index.Entry;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepositoryTest {

    private static final RunId MONDAY_RUN = new RunId("shop/nightly", "monday");
    private static final RunId TUESDAY_RUN = new RunId("shop/nightly", "tuesday");
    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());

    @TempDir
    private Path directory;

    private Instant now = Instant.parse("2026-12-21T01:00:00Z");
    private Repository repository;

    @BeforeEach
    void openRepository() {
        repository = Repository.open(new FileBlobStore(directory), KEY, () -> now);
    }

    private Run writeRun(RunId id, String... contents) {
        try (RunWriter writer = repository.beginRun(id)) {
            for (int i = 0; i < contents.length; i++) {
                writer.add("objects/" + i, contents[i].getBytes(UTF_8));
            }
            return writer.commit(Json.object().put("revision", "17"));
        }
    }

    private String readEntry(RunId id, String path) {
        try (RunReader reader = repository.openRun(id)) {
            return reader.entries()
                    .filter(entry -> entry.path().equals(path))
                    .map(entry -> new String(reader.read(entry), UTF_8))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void roundTripsRunEntriesAndMetadata() {
        Run run = writeRun(MONDAY_RUN, "one", "two", "");

        assertThat(run.entryCount()).isEqualTo(3);
        assertThat(run.bytes()).isEqualTo(6);
        assertThat(repository.runs()).containsExactly(run);
        assertThat(readEntry(MONDAY_RUN, "objects/1")).isEqualTo("two");
        assertThat(readEntry(MONDAY_RUN, "objects/2")).isEmpty();
        assertThat(repository
                        .findRun(MONDAY_RUN)
                        .orElseThrow()
                        .metadata()
                        .path("revision")
                        .asString())
                .isEqualTo("17");
    }

    @Test
    void storesNoPlaintext() throws IOException {
        byte[] incompressible = new byte[4096];
        new Random(1).nextBytes(incompressible);
        try (RunWriter writer = repository.beginRun(MONDAY_RUN)) {
            writer.add("secrets/database-password", incompressible);
            writer.commit(Json.object());
        }

        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .anyMatch(file -> file.toFile().length() >= incompressible.length)
                    .allSatisfy(file -> assertThat(file)
                            .content(ISO_8859_1)
                            .doesNotContain("database-password", new String(incompressible, 1000, 32, ISO_8859_1)));
        }
    }

    @Test
    void largeContentsAreStreamed() throws IOException {
        byte[] content = new byte[5 << 20];
        new Random(1).nextBytes(content);
        try (RunWriter writer = repository.beginRun(MONDAY_RUN)) {
            writer.add("volumes/data", new ByteArrayInputStream(content));
            writer.commit(Json.object());
        }
        try (RunReader reader = repository.openRun(MONDAY_RUN)) {
            Entry entry = reader.entries().findFirst().orElseThrow();
            assertThat(entry.size()).isEqualTo(content.length);
            assertThat(reader.read(entry)).isEqualTo(content);
        }
    }

    @Test
    void sortsEntriesAndKeepsTheLastPerPath() {
        List<String> paths = new ArrayList<>(IntStream.range(0, 18_000)
                .mapToObj(i -> "objects/" + i % 7 + "/é-" + i)
                .toList());
        Collections.shuffle(paths, new Random(4));
        try (RunWriter writer = repository.beginRun(MONDAY_RUN)) {
            writer.add(paths.get(5), "replaced".getBytes(UTF_8));
            paths.forEach(path -> writer.add(path, path.getBytes(UTF_8)));
            writer.commit(Json.object());
        }
        Collections.sort(paths);
        try (RunReader reader = repository.openRun(MONDAY_RUN)) {
            assertThat(reader.run().entryCount()).isEqualTo(paths.size());
            assertThat(reader.entries().map(Entry::path)).isEqualTo(paths);
            assertThat(reader.entries().filter(entry -> entry.path().endsWith("77")))
                    .hasSizeGreaterThan(100)
                    .allSatisfy(entry ->
                            assertThat(reader.read(entry)).asString(UTF_8).isEqualTo(entry.path()));
        }
    }

    @Test
    void deduplicatesUnchangedData() {
        String[] contents =
                IntStream.range(0, 2000).mapToObj(i -> "content " + i * 7919).toArray(String[]::new);
        long first = writeRun(MONDAY_RUN, contents).storedBytes();
        contents[1000] = "changed";
        assertThat(writeRun(TUESDAY_RUN, contents).storedBytes()).isLessThan(first / 10);
        assertThat(readEntry(TUESDAY_RUN, "objects/1000")).isEqualTo("changed");
        assertThat(readEntry(TUESDAY_RUN, "objects/1001")).isEqualTo(contents[1001]);
    }

    @Test
    void deletesDataOfUncommittedRunOnClose() {
        long before = repository.storedBytes();
        try (RunWriter writer = repository.beginRun(MONDAY_RUN)) {
            writer.add("one", new byte[300_000]);
        }
        assertThat(repository.runs()).isEmpty();
        assertThat(repository.storedBytes()).isEqualTo(before);
    }

    @Test
    void restartingARunFencesThePreviousWriter() {
        try (RunWriter slow = repository.beginRun(MONDAY_RUN)) {
            slow.add("one", new byte[1]);
            writeRun(MONDAY_RUN, "again");
            assertThatThrownBy(() -> slow.commit(Json.object()))
                    .isInstanceOfSatisfying(
                            RepositoryException.class,
                            e -> assertThat(e.reason()).isEqualTo(Reason.Abandoned));
        }
        assertThat(readEntry(MONDAY_RUN, "objects/0")).isEqualTo("again");
    }

    @Test
    void rejectsDuplicateRunId() {
        writeRun(MONDAY_RUN, "one");
        assertThatThrownBy(() -> repository.beginRun(MONDAY_RUN))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Exists));
    }

    @Test
    void deletesGarbageADayAfterMarkingIt() {
        writeRun(MONDAY_RUN, "one");
        writeRun(TUESDAY_RUN, "two");
        repository.delete(MONDAY_RUN);

        assertThat(repository.collectGarbage()).isEqualTo(new CollectionResult(1, 0, 0));
        now = now.plus(Duration.ofHours(23));
        assertThat(repository.collectGarbage()).isEqualTo(new CollectionResult(0, 0, 0));
        now = now.plus(Duration.ofHours(1));
        assertThat(repository.collectGarbage().deletedFiles()).isEqualTo(1);
        assertThat(readEntry(TUESDAY_RUN, "objects/0")).isEqualTo("two");
    }
}

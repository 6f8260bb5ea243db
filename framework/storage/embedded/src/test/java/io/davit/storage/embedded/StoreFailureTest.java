package io.davit.storage.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.await.Await;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

/** The engine reports failures clearly, and loses no data. */
@Timeout(120)
class StoreFailureTest {

    @TempDir
    Path tempDir;

    // The directory

    @Test
    void createsAMissingDirectoryWithItsParents() {
        Path directory = tempDir.resolve("not/yet/there");
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            assertThat(store.revision()).isEqualTo(1);
        }
        assertThat(directory.resolve("format")).hasContent("davit-store 1\n");
    }

    @Test
    void acceptsDirectoryContainingOnlyLostAndFound() throws IOException {
        Files.createDirectory(tempDir.resolve("lost+found"));
        EmbeddedStore.open(tempDir).close();
    }

    @Test
    void rejectsRegularFileAsDataDirectory() throws IOException {
        Path file = Files.writeString(tempDir.resolve("file"), "x");
        assertOpenFails(file, "cannot use " + file + " for data: it is a file; specify a directory");
    }

    @Test
    void rejectsADirectoryThatCannotBeCreated() throws IOException {
        Path file = Files.writeString(tempDir.resolve("file"), "x");
        assertOpenFails(
                file.resolve("data"),
                "cannot create " + file.resolve("data"),
                "specify a directory that this user can write to");
    }

    @Test
    @Tag("e2e")
    void rejectsADirectoryThatCannotBeWrittenTo() throws IOException {
        try (TmpfsDisk disk = TmpfsDisk.mount(tempDir.resolve("disk"), 1)) {
            disk.remount("ro");
            assertOpenFails(
                    disk.path(),
                    "cannot use " + disk.path() + " for data",
                    "Read-only",
                    "specify a directory that this user can write to");
            assertOpenFails(
                    disk.path().resolve("data"), "cannot create ", "specify a directory that this user can write to");
        }
    }

    @Test
    void rejectsNonEmptyDirectoryWithoutStore() throws IOException {
        Files.writeString(tempDir.resolve("holiday.jpg"), "x");
        assertOpenFails(
                tempDir,
                tempDir
                        + " is not a Davit data directory and not empty (it contains holiday.jpg); specify an empty directory");
        assertThat(listFiles(tempDir)).containsExactly("holiday.jpg");
    }

    @Test
    void rejectsUnrecognizedFormatFile() throws IOException {
        Files.writeString(tempDir.resolve("format"), "QCOW2");
        assertOpenFails(tempDir, "is not a Davit data directory: its 'format' file was not written by Davit");
    }

    @Test
    void rejectsANewerStorageFormat() throws IOException {
        writeKeys(tempDir, 3);
        Files.writeString(tempDir.resolve("format"), "davit-store 2\n");
        assertOpenFails(
                tempDir,
                tempDir
                        + " has data of format 2, but this version of Davit reads format 1; use the version that wrote it, or a newer one");
        Files.writeString(tempDir.resolve("format"), "davit-store 1\n");
        assertContainsKeys(tempDir, 3);
    }

    // Locking

    @Test
    void rejectsASecondStoreInTheSameProcess() {
        try (EmbeddedStore store = EmbeddedStore.open(tempDir)) {
            assertOpenFails(
                    tempDir, tempDir + " is in use by another Davit process; stop it, or specify another directory");
            assertOpenFails(tempDir.resolve("../" + tempDir.getFileName()), "is in use by another Davit");
            assertThat(store.compareAndSet("/a", 0, new byte[0])).isInstanceOf(Outcome.Committed.class);
        }
        EmbeddedStore.open(tempDir).close();
    }

    @Test
    void rejectsASecondProcess() throws Exception {
        Path data = tempDir.resolve("data");
        Path libraries = ChildJvm.unpackLibrary(tempDir);
        try (EmbeddedStore store = EmbeddedStore.open(data)) {
            // A rejected open in this process must not release the lock.
            assertOpenFails(data, "is in use by another Davit");
            assertThat(openInChildJvm(libraries, data))
                    .isEqualTo(data + " is in use by another Davit process; stop it, or specify another directory");
            assertThat(store.revision()).isEqualTo(1);
        }
        assertThat(openInChildJvm(libraries, data)).isEqualTo("opened at revision 1");
    }

    @Test
    void deletesExtractedNativeLibraryAfterLoading() throws Exception {
        Path temporary = Files.createDirectory(tempDir.resolve("tmp"));
        Process child = ChildJvm.start(temporary, CrashWriter.class, tempDir.resolve("data"), 1, 0);
        assertThat(child.getInputStream().read()).isEqualTo(CrashWriter.REPORT_READY);
        child.destroyForcibly().waitFor();
        assertThat(listFiles(temporary)).isEmpty();
    }

    private static String openInChildJvm(Path libraries, Path data) throws Exception {
        Process child = ChildJvm.start(libraries, OpenStoreMain.class, data);
        String output = new String(child.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(child.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return output;
    }

    // Corruption

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-*", "*.log", "*.sst"})
    void failsToOpenWhenDatabaseFileIsMissing(String name) throws IOException {
        writeKeysToSstAndWal(tempDir);
        Files.delete(databaseFile(name));
        assertOpenReportsCorruption();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-*", "*.log", "*.sst"})
    void failsToOpenWhenDatabaseFileIsTruncated(String name) throws IOException {
        writeKeysToSstAndWal(tempDir);
        Path file = databaseFile(name);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(name.equals("*.log") ? 200 : Files.size(file) / 2);
        }
        assertOpenReportsCorruption();
    }

    @Test
    void failsToOpenWhenWalIsCorrupt() throws IOException {
        writeKeysToSstAndWal(tempDir);
        flipByte(databaseFile("*.log"), 300);
        assertOpenReportsCorruption();
    }

    @Test
    void failsToOpenWhenChangeLogHasGap() throws Exception {
        writeKeys(tempDir, 5);
        try (RocksDatabase rocks = RocksDatabase.open(tempDir.resolve("db"), false);
                WriteBatch rows = new WriteBatch()) {
            rows.delete(RowFormat.logKey(4));
            rocks.writeDurably(rows);
        }
        assertOpenFails(
                tempDir,
                "the data in " + tempDir
                        + " is damaged: revision 4 is missing, although revision 6 exists; restore a snapshot, or"
                        + " recover the data up to its last readable revision");
    }

    @Test
    void failsToOpenWhenMarkerAndCurrentFileAreMissing() throws IOException {
        writeKeysToSstAndWal(tempDir);
        Files.delete(tempDir.resolve("newest"));
        Files.delete(databaseFile("CURRENT"));
        assertOpenFails(tempDir, "the data in " + tempDir + " is damaged", "restore a snapshot");
    }

    @Test
    void rejectsATruncatedDurabilityMarker() throws IOException {
        writeKeys(tempDir, 3);
        Files.write(tempDir.resolve("newest"), new byte[3]);
        assertOpenFails(tempDir, "newest has 3 bytes instead of 24");
    }

    @Test
    void survivesAMissingDurabilityMarker() throws IOException {
        writeKeys(tempDir, 3);
        Files.delete(tempDir.resolve("newest"));
        assertContainsKeys(tempDir, 3);
    }

    /** Acknowledged writes are never lost silently. {@code -Ddavit.damage.rounds=N} sets the number of rounds. */
    @Test
    void reportsErrorOrKeepsAllDataAfterRandomCorruption() throws IOException {
        long seed = Long.getLong("davit.seed", System.nanoTime());
        Random random = new Random(seed);
        Path original = Files.createDirectory(tempDir.resolve("original"));
        writeKeysToSstAndWal(original);
        Map<String, String> expected = contentOf(original);
        List<String> files = listFiles(original).stream()
                .filter(name -> !name.endsWith("/LOG") && !name.contains("OPTIONS"))
                .toList();
        int rounds = Integer.getInteger("davit.damage.rounds", 60);
        int rejected = 0;
        for (int round = 0; round < rounds; round++) {
            Path copy = tempDir.resolve("copy-" + round);
            copy(original, copy);
            Path victim = copy.resolve(files.get(random.nextInt(files.size())));
            String damage = corruptRandomly(victim, random);
            try {
                assertThat(contentOf(copy)).as("seed %s, %s", seed, damage).isEqualTo(expected);
            } catch (StoreException e) {
                rejected++;
                assertThat(e.getMessage())
                        .as("seed %s, %s", seed, damage)
                        .contains(copy.toString())
                        .doesNotContain("\n");
            }
        }
        assertThat(rejected).as("seed %s", seed).isGreaterThan(rounds / 6);
    }

    // A full disk

    @Test
    @Tag("e2e")
    void rejectsWritesOnlyWhileTheDiskIsFull() throws IOException {
        try (TmpfsDisk disk = TmpfsDisk.mount(tempDir.resolve("disk"), 64);
                EmbeddedStore store = EmbeddedStore.open(disk.path().resolve("data"))) {
            long a = committedRevision(store.compareAndSet("/a", 0, new byte[1000]));
            Path filler = disk.path().resolve("filler");
            fillDisk(filler);
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> store.compareAndSet("/b", 0, new byte[1000]))
                    .withMessageContaining("the disk of " + disk.path().resolve("data") + " is full")
                    .withMessageContaining("free some space to resume writes");
            assertThat(store.get("/a").map(Entry::modRevision)).contains(a);
            assertThat(store.get("/b")).isEmpty();
            assertThat(store.revision()).isEqualTo(a);
            assertThat(store.isDiskFull()).isTrue();
            Files.delete(filler);
            assertThat(store.isDiskFull()).isFalse();
            committedRevision(store.compareAndSet("/b", 0, new byte[1000]));
        }
    }

    @Test
    @Tag("e2e")
    void acceptsDeletionsOnAFullDiskAndReclaimsSpace() throws IOException {
        try (TmpfsDisk disk = TmpfsDisk.mount(tempDir.resolve("disk"), 100);
                EmbeddedStore store = EmbeddedStore.open(disk.path().resolve("data"))) {
            Random random = new Random(7);
            List<Long> revisions = new ArrayList<>();
            StoreException full = null;
            while (full == null) {
                byte[] incompressible = new byte[500_000];
                random.nextBytes(incompressible);
                try {
                    revisions.add(committedRevision(store.compareAndSet("/k/" + revisions.size(), 0, incompressible)));
                } catch (StoreException e) {
                    full = e;
                }
            }
            assertThat(full).hasMessageContaining("must stay in reserve");
            for (int i = 0; i < revisions.size(); i++) {
                committedRevision(store.compareAndSet("/k/" + i, revisions.get(i), null));
            }
            store.compact(store.revision());
            assertThat(store.compareAndSet("/b", 0, new byte[1000])).isInstanceOf(Outcome.Committed.class);
        }
    }

    @Test
    @Tag("e2e")
    void keepsAcknowledgedWritesOnACompletelyFullDisk() throws IOException {
        RocksDatabase[] database = new RocksDatabase[1];
        EmbeddedStore.TestHooks withoutReserve = new EmbeddedStore.TestHooks() {
            @Override
            public WriteSequencer.SpaceCheck spaceCheck(DataDirectory directory, RocksDatabase rocks) {
                database[0] = rocks;
                return () -> null;
            }
        };
        try (TmpfsDisk disk = TmpfsDisk.mount(tempDir.resolve("disk"), 40)) {
            Path data = disk.path().resolve("data");
            Random random = new Random(5);
            int acknowledged = 0;
            try (EmbeddedStore store = EmbeddedStore.open(data, withoutReserve)) {
                StoreException rejection = null;
                while (rejection == null) {
                    byte[] incompressible = new byte[20_000];
                    random.nextBytes(incompressible);
                    try {
                        store.compareAndSet("/k/" + acknowledged, 0, incompressible);
                        acknowledged++;
                    } catch (StoreException e) {
                        rejection = e;
                    }
                }
                assertThat(rejection)
                        .hasMessageContaining("the disk of " + data + " is full")
                        .hasMessageContaining("no acknowledged write is lost");
                assertThat(acknowledged).isGreaterThan(500);
                assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(acknowledged);
                assertThatExceptionOfType(StoreException.class)
                        .isThrownBy(() -> store.compareAndSet("/x", 0, new byte[1]));
                disk.remount("size=200m");
                assertThat(retryUntilSpaceIsFree(() -> store.compareAndSet("/x", 0, new byte[1])))
                        .isInstanceOf(Outcome.Committed.class);
                assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(acknowledged);
                pauseBackgroundWork(database[0]);
                // Simulates a crash at this point.
                copy(data, tempDir.resolve("killed"));
            }
            for (Path each : List.of(data, tempDir.resolve("killed"))) {
                try (EmbeddedStore store = EmbeddedStore.open(each)) {
                    assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(acknowledged);
                    assertThat(store.get("/x")).isPresent();
                }
            }
        }
    }

    private static void pauseBackgroundWork(RocksDatabase rocks) {
        rocks.execute(db -> {
            db.pauseBackgroundWork();
            return true;
        });
    }

    /** RocksDB checks every five seconds whether it can resume. */
    private static Outcome retryUntilSpaceIsFree(Supplier<Outcome> write) {
        return Await.atMost(Duration.ofMinutes(2))
                .ignoreExceptionsMatching(e -> e instanceof StoreException
                        && String.valueOf(e.getMessage()).contains("is full")
                        && String.valueOf(e.getMessage()).contains("shortly after space is freed"))
                .until(write::get, unused -> true);
    }

    // I/O errors

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rejectsWritesAfterAFailedSync(boolean writtenDespiteFailure) {
        AtomicInteger left = new AtomicInteger(2);
        EmbeddedStore.TestHooks failing = new EmbeddedStore.TestHooks() {
            @Override
            public WriteSequencer.Committer committer(RocksDatabase rocks) {
                return rows -> commitOrFail(left, rocks, rows, writtenDespiteFailure);
            }
        };
        long b;
        try (EmbeddedStore store = EmbeddedStore.open(tempDir, failing)) {
            RecordingWatchListener recorder = new RecordingWatchListener();
            store.watch("", 1, recorder);
            committedRevision(store.compareAndSet("/a", 0, new byte[1]));
            b = committedRevision(store.compareAndSet("/b", 0, new byte[1]));
            for (String key : List.of("/c", "/d")) {
                assertThatExceptionOfType(StoreException.class)
                        .isThrownBy(() -> store.compareAndSet(key, 0, new byte[1]))
                        .withMessage("cannot write to " + tempDir
                                + ": fdatasync: Input/output error; no acknowledged write is lost and reads still"
                                + " work; writes resume after the disk is repaired and the store is reopened");
            }
            assertThat(store.revision()).isEqualTo(b);
            assertThat(store.get("/c")).isEmpty();
            assertThat(store.get("/b").map(Entry::modRevision)).contains(b);
            assertThat(recorder.revisions()).hasSize(2);
            assertThat(recorder.failure()).isNull();
        }
        try (EmbeddedStore store = EmbeddedStore.open(tempDir)) {
            assertThat(store.get("/b").map(Entry::modRevision)).contains(b);
            assertThat(store.get("/c").isPresent()).isEqualTo(writtenDespiteFailure);
            assertThat(committedRevision(store.compareAndSet("/d", 0, new byte[1])))
                    .isEqualTo(writtenDespiteFailure ? b + 2 : b + 1);
        }
    }

    @Test
    void acceptsWritesOnceTheDatabaseRecoversFromAFullDisk() {
        AtomicInteger rejections = new AtomicInteger();
        EmbeddedStore.TestHooks fullForAWhile = new EmbeddedStore.TestHooks() {
            @Override
            public WriteSequencer.Committer committer(RocksDatabase rocks) {
                return rows -> {
                    if (rejections.getAndDecrement() > 0) {
                        throw new RocksDBException(new Status(Status.Code.IOError, Status.SubCode.NoSpace, "No space"));
                    }
                    rocks.writeDurably(rows);
                };
            }
        };
        try (EmbeddedStore store = EmbeddedStore.open(tempDir, fullForAWhile)) {
            long a = committedRevision(store.compareAndSet("/a", 0, new byte[1]));
            long b = committedRevision(store.compareAndSet("/b", 0, new byte[1]));
            rejections.set(3);
            assertRejectedAsDiskFull(() -> store.compareAndSet("/a", a, new byte[2]));
            assertRejectedAsDiskFull(() -> store.compareAndSet("/b", b, null));
            assertRejectedAsDiskFull(() -> store.compareAndSet("/c", 0, new byte[1]));
            assertThat(store.revision()).isEqualTo(b);
            assertThat(committedRevision(store.compareAndSet("/a", a, new byte[2])))
                    .isEqualTo(b + 1);
            assertThat(committedRevision(store.compareAndSet("/b", b, null))).isEqualTo(b + 2);
            assertThat(committedRevision(store.compareAndSet("/c", 0, new byte[1])))
                    .isEqualTo(b + 3);
        }
    }

    private static void assertRejectedAsDiskFull(Supplier<Outcome> write) {
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(write::get)
                .withMessageContaining("no acknowledged write is lost")
                .withMessageContaining("shortly after space is freed");
    }

    private static void commitOrFail(
            AtomicInteger left, RocksDatabase rocks, WriteBatch rows, boolean writtenDespiteFailure)
            throws RocksDBException {
        boolean fails = left.getAndDecrement() <= 0;
        if (!fails || writtenDespiteFailure) {
            rocks.writeDurably(rows);
        }
        if (fails) {
            throw new RocksDBException("fdatasync: Input/output error");
        }
    }

    // Helpers

    private void assertOpenReportsCorruption() {
        assertOpenFails(tempDir, "the data in " + tempDir + " is damaged", "restore a snapshot");
        // The failed open has released the directory's lock.
        assertOpenFails(tempDir, "the data in " + tempDir + " is damaged");
    }

    private static void assertOpenFails(Path directory, String... messageParts) {
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> EmbeddedStore.open(directory).close())
                .satisfies(
                        e -> assertThat(e.getMessage()).contains(messageParts).doesNotContain("\n"));
    }

    private static void writeKeys(Path directory, int keys) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            for (int i = 0; i < keys; i++) {
                committedRevision(store.compareAndSet("/k/" + i, 0, ("value " + i).getBytes(UTF_8)));
            }
        }
    }

    private static void writeKeysToSstAndWal(Path directory) {
        writeKeys(directory, 30);
        try (RocksDatabase rocks = RocksDatabase.open(directory.resolve("db"), false);
                FlushOptions waiting = new FlushOptions()) {
            rocks.execute(db -> {
                db.flush(waiting);
                return true;
            });
        } catch (RocksDBException e) {
            throw new AssertionError(e);
        }
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            for (int i = 0; i < 30; i++) {
                committedRevision(store.compareAndSet("/later/" + i, 0, ("value " + i).getBytes(UTF_8)));
            }
        }
    }

    private static void assertContainsKeys(Path directory, int keys) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(keys);
        }
    }

    private static Map<String, String> contentOf(Path directory) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            Map<String, String> content = new TreeMap<>();
            Page page = store.list("", null, 0, 0);
            page.entries()
                    .forEach(entry -> content.put(entry.key(), new String(entry.value(), UTF_8) + entry.modRevision()));
            RecordingWatchListener recorder = new RecordingWatchListener();
            store.watch("", 1, recorder);
            recorder.changes().forEach(change -> content.put("revision " + change.revision(), change.key()));
            return content;
        }
    }

    private Path databaseFile(String pattern) throws IOException {
        try (var files = Files.newDirectoryStream(tempDir.resolve("db"), pattern)) {
            List<Path> found = new ArrayList<>();
            files.forEach(found::add);
            found.removeIf(file -> file.toFile().length() == 0);
            return found.getFirst();
        }
    }

    private static String corruptRandomly(Path victim, Random random) throws IOException {
        long size = Files.size(victim);
        return switch (random.nextInt(3)) {
            case 0 -> {
                Files.delete(victim);
                yield "deleted " + victim;
            }
            case 1 -> {
                long left = size == 0 ? 0 : random.nextLong(size);
                try (FileChannel channel = FileChannel.open(victim, StandardOpenOption.WRITE)) {
                    channel.truncate(left);
                }
                yield "truncated " + victim + " to " + left + " of " + size;
            }
            default -> {
                long at = size == 0 ? 0 : random.nextLong(size);
                flipByte(victim, at);
                yield "flipped byte " + at + " of " + victim;
            }
        };
    }

    private static void flipByte(Path file, long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) ~one.get(0)}), at);
        }
    }

    private static void fillDisk(Path file) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            byte[] chunk = new byte[4096];
            while (true) {
                out.write(chunk);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }

    private static List<String> listFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (String file : listFiles(from)) {
            Files.createDirectories(to.resolve(file).getParent());
            Files.copy(from.resolve(file), to.resolve(file));
        }
    }

    private static long committedRevision(@Nullable Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
        return outcome instanceof Outcome.Committed(long revision) ? revision : 0;
    }
}

package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.RecordingWatchListener;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a writing process with SIGKILL at random times, and reopens its store. Every acknowledged write and
 * delivered watch event must survive, and revisions must be consecutive.
 *
 * <p>{@code -Ddavit.crash.kills=N} sets the number of kills (default: 100), {@code -Ddavit.crash.seed=N} repeats the
 * timing of a failed run, and {@code -Ddavit.crash.lanes=N} sets how many stores are tested concurrently.
 */
@Tag("e2e")
class CrashTest {

    private static final int KILL_COUNT = Integer.getInteger("davit.crash.kills", 100);
    private static final int PARALLEL_STORES = Integer.getInteger("davit.crash.lanes", 2);
    private static final long SEED = Long.getLong("davit.crash.seed", System.nanoTime());

    @TempDir
    Path tempDir;

    @Test
    void everyAcknowledgedWriteSurvivesAKill() throws Exception {
        System.out.println("crash test: " + KILL_COUNT + " kills, seed " + SEED);
        Path libraryDirectory = ChildJvm.unpackLibrary(tempDir);
        long acknowledged = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_STORES)) {
            List<Future<StoreUnderTest>> lanes = new ArrayList<>();
            for (int i = 0; i < PARALLEL_STORES; i++) {
                StoreUnderTest lane =
                        new StoreUnderTest(tempDir.resolve("data-" + i), libraryDirectory, new Random(SEED + i));
                int kills = KILL_COUNT / PARALLEL_STORES + (i < KILL_COUNT % PARALLEL_STORES ? 1 : 0);
                lanes.add(threads.submit(() -> lane.killRepeatedly(kills)));
            }
            for (Future<StoreUnderTest> lane : lanes) {
                acknowledged += lane.get().acknowledgedCount;
            }
        }
        System.out.println("crash test: " + acknowledged + " acknowledged writes survived");
        assertThat(acknowledged).isGreaterThan(KILL_COUNT);
    }

    /** A store and its expected state. */
    private static final class StoreUnderTest {

        private static final int KILLS_PER_STORE = 20;

        private final Path directory;
        private final Path libraryDirectory;
        private final Random random;
        private final Map<String, KeyVersion> expectedState = new HashMap<>();
        private Path dataDirectory;
        private long revision = 1;
        private long acknowledgedCount;

        private record KeyVersion(long revision, int fingerprint) {}

        private record Report(byte kind, long revision, int fingerprint, String key) {}

        StoreUnderTest(Path directory, Path libraryDirectory, Random random) {
            this.directory = directory;
            this.dataDirectory = directory;
            this.libraryDirectory = libraryDirectory;
            this.random = random;
        }

        StoreUnderTest killRepeatedly(int kills) throws Exception {
            for (int kill = 0; kill < kills; kill++) {
                boolean fresh = kill % KILLS_PER_STORE == 0;
                if (fresh) {
                    reset(kill);
                }
                List<Report> reports = runAndKill(fresh || random.nextInt(10) == 0);
                verifyRecoveredStore("seed " + SEED + ", kill " + kill + " of " + dataDirectory, reports);
            }
            return this;
        }

        private void reset(int kill) {
            dataDirectory = directory.resolve("from-" + kill);
            revision = 1;
            expectedState.clear();
        }

        private List<Report> runAndKill(boolean whileOpening) throws Exception {
            Process child =
                    ChildJvm.start(libraryDirectory, CrashWriter.class, dataDirectory, random.nextLong(), revision - 1);
            int moment = whileOpening ? 100 + random.nextInt(300) : random.nextInt(120);
            List<Report> reports = new ArrayList<>();
            try (DataInputStream in = new DataInputStream(new BufferedInputStream(child.getInputStream(), 1 << 16))) {
                if (!whileOpening) {
                    reports.add(readReport(in));
                }
                Thread killer = Thread.startVirtualThread(() -> killAfter(child, moment));
                readAllReports(in, reports);
                killer.join();
            } finally {
                child.destroyForcibly();
            }
            assertThat(child.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(child.exitValue())
                    .as("the writer ended by the kill and not by itself")
                    .isEqualTo(128 + 9);
            return reports;
        }

        private static void killAfter(Process child, int milliseconds) {
            try {
                Thread.sleep(milliseconds);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            // Process.destroyForcibly would also close the pipe, and lose unread reports.
            child.toHandle().destroyForcibly();
        }

        private static void readAllReports(DataInputStream in, List<Report> reports) throws IOException {
            try {
                while (true) {
                    reports.add(readReport(in));
                }
            } catch (EOFException e) {
                // The pipe is closed when the writer dies. A truncated report is ignored.
                assertThat(e).isNotNull();
            }
        }

        private static Report readReport(DataInputStream in) throws IOException {
            byte kind = in.readByte();
            long revision = in.readLong();
            int fingerprint = in.readInt();
            byte[] key = new byte[in.readUnsignedByte()];
            in.readFully(key);
            return new Report(kind, revision, fingerprint, new String(key, StandardCharsets.UTF_8));
        }

        private void verifyRecoveredStore(String failureContext, List<Report> reports) {
            if (Files.notExists(dataDirectory) && reports.isEmpty()) {
                return;
            }
            try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
                RecordingWatchListener resumed = new RecordingWatchListener();
                store.watch("", revision, resumed);
                Map<Long, KeyVersion> found = applyChanges(failureContext, resumed.changes(), store.revision());
                for (Report report : reports) {
                    assertReported(failureContext, report, found);
                }
                assertThat(contentOf(store)).as(failureContext).isEqualTo(expectedState);
            }
        }

        private Map<Long, KeyVersion> applyChanges(String failureContext, List<Change> changes, long newest) {
            assertThat(newest).as(failureContext).isGreaterThanOrEqualTo(revision);
            assertThat(changes).as(failureContext).hasSize((int) (newest - revision));
            Map<Long, KeyVersion> found = new HashMap<>();
            for (Change change : changes) {
                assertThat(change.revision()).as(failureContext).isEqualTo(++revision);
                Entry entry = change.entry();
                KeyVersion version = new KeyVersion(
                        change.revision(), CrashWriter.fingerprint(entry == null ? null : entry.value()));
                found.put(change.revision(), version);
                if (entry == null) {
                    expectedState.remove(change.key());
                } else {
                    expectedState.put(change.key(), version);
                }
            }
            return found;
        }

        private void assertReported(String failureContext, Report report, Map<Long, KeyVersion> found) {
            if (report.kind() == CrashWriter.REPORT_READY) {
                return;
            }
            acknowledgedCount += report.kind() == CrashWriter.REPORT_ACKNOWLEDGED ? 1 : 0;
            assertThat(found.get(report.revision()))
                    .as("%s: %s", failureContext, report)
                    .isEqualTo(new KeyVersion(report.revision(), report.fingerprint()));
        }

        private static Map<String, KeyVersion> contentOf(EmbeddedStore store) {
            Map<String, KeyVersion> content = new HashMap<>();
            for (Entry entry : store.list("", null, 0, 0).entries()) {
                content.put(entry.key(), new KeyVersion(entry.modRevision(), CrashWriter.fingerprint(entry.value())));
            }
            return content;
        }
    }
}

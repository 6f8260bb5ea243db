package io.davit.repository.gc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.blobstore.StepwiseBlobStore;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.crypto.KeyFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.pack.PackId;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunCatalog;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers, collections and deletions in many orders, request by request, some of them killed, frozen or with a wrong clock. */
@Tag("e2e")
class ConcurrentGarbageCollectionTest {

    private static final int INTERLEAVING_COUNT = Integer.getInteger("davit.repository.orders", 75);
    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private static final Instant START_TIME = Instant.parse("2026-12-21T01:00:00Z");

    private final InMemoryBlobStore store = new InMemoryBlobStore();
    private final Set<RunId> committedRuns = ConcurrentHashMap.newKeySet();
    private final Set<RunId> deletedRuns = ConcurrentHashMap.newKeySet();
    private volatile Instant now = START_TIME;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void collectsGarbageWithoutDamagingCompleteRuns(int group) {
        for (int order = 0; order < INTERLEAVING_COUNT; order++) {
            long seed = group * 1_000_000L + order;
            try {
                runInterleaving(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("in the order " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private void runInterleaving(Random random) {
        store.files.clear();
        committedRuns.clear();
        deletedRuns.clear();
        now = START_TIME;
        writeRun(store, Duration.ZERO, 0, random);
        List<StepwiseBlobStore> processes = new ArrayList<>();
        int writers = random.nextInt(1, 4);
        for (int i = 1; i <= writers; i++) {
            int number = i;
            Duration skew = clockSkew(random);
            Random processRandom = new Random(random.nextLong());
            processes.add(new StepwiseBlobStore(store, blobStore -> {
                writeRun(blobStore, skew, number, processRandom);
                writeRun(blobStore, skew, number + 10, processRandom);
            }));
        }
        for (int i = 0; i < 2; i++) {
            Duration skew = clockSkew(random);
            processes.add(new StepwiseBlobStore(store, blobStore -> {
                for (int times = 0; times < 4; times++) {
                    openRepository(blobStore, skew).collectGarbage();
                }
            }));
        }
        Random processRandom = new Random(random.nextLong());
        processes.add(new StepwiseBlobStore(store, blobStore -> deleteRandomRuns(blobStore, processRandom)));
        runProcesses(processes, random);
        assertCommittedRunsIntact();
        assertThatGarbageIsCollected();
    }

    /** Some processes get many turns in a row, others one by one, with days between them. */
    private void runProcesses(List<StepwiseBlobStore> processes, Random random) {
        List<StepwiseBlobStore> alive = new ArrayList<>(processes);
        Map<StepwiseBlobStore, Integer> speeds = new HashMap<>();
        processes.forEach(each -> speeds.put(each, random.nextBoolean() ? 2 : 50));
        while (!alive.isEmpty()) {
            StepwiseBlobStore next = alive.get(random.nextInt(alive.size()));
            if (random.nextInt(150) == 0) {
                next.kill();
            }
            if (random.nextInt(12) == 0) {
                now = now.plus(Duration.ofHours(random.nextInt(40)));
            }
            for (int turns = random.nextInt(1, speeds.getOrDefault(next, 2));
                    turns > 0 && !next.isFinished();
                    turns--) {
                next.step();
            }
            alive.removeIf(StepwiseBlobStore::isFinished);
        }
    }

    private Repository openRepository(BlobStore blobStore, Duration skew) {
        return Repository.open(blobStore, KEY, () -> now.plus(skew));
    }

    private static Duration clockSkew(Random random) {
        return random.nextInt(3) == 0 ? Duration.ofHours(random.nextInt(-100, 100)) : Duration.ZERO;
    }

    /** Two of the contents are those of other runs. */
    private void writeRun(BlobStore blobStore, Duration skew, int number, Random random) {
        RunId id = new RunId("shop/nightly", Integer.toString(number % 10));
        try (RunWriter writer = openRepository(blobStore, skew).beginRun(id)) {
            writer.add("a", ("content " + random.nextInt(3)).getBytes(UTF_8));
            for (int times = random.nextInt(8); times > 0; times--) {
                blobStore.list("takes its time/");
                writer.add("b", ("content " + random.nextInt(3)).getBytes(UTF_8));
            }
            writer.add("c", ("content of " + number).getBytes(UTF_8));
            writer.commit(Json.object());
            committedRuns.add(id);
        } catch (RepositoryException e) {
            assertThat(e.reason()).isIn(Reason.Exists, Reason.Abandoned);
        }
    }

    private void deleteRandomRuns(BlobStore blobStore, Random random) {
        Repository repository = openRepository(blobStore, Duration.ZERO);
        for (int times = 0; times < 3; times++) {
            List<Run> runs = repository.runs();
            if (!runs.isEmpty()) {
                RunId id = runs.get(random.nextInt(runs.size())).id();
                deletedRuns.add(id);
                repository.delete(id);
            }
        }
    }

    private void assertCommittedRunsIntact() {
        Repository repository = openRepository(store, Duration.ZERO);
        assertThat(repository.findCorruption()).isEmpty();
        Set<RunId> ids = new HashSet<>();
        for (Run run : repository.runs()) {
            assertThat(ids.add(run.id())).as("%s is there once", run.id()).isTrue();
            try (RunReader reader = repository.openRun(run.id())) {
                assertThat(reader.entries().map(reader::read)).hasSizeBetween(2, 3);
            }
        }
        committedRuns.stream()
                .filter(id -> !deletedRuns.contains(id))
                .forEach(id -> assertThat(ids).contains(id));
    }

    /** Two days after the last writer ended, another two for clocks that were wrong, and one for writers that are given up. */
    private void assertThatGarbageIsCollected() {
        now = now.plus(Duration.ofHours(100));
        Repository repository = openRepository(store, Duration.ZERO);
        for (int days = 0; days < 5; days++) {
            repository.collectGarbage();
            now = now.plus(Duration.ofDays(1));
        }
        assertCommittedRunsIntact();
        Set<String> required = new HashSet<>();
        EncryptedDocuments documents =
                new EncryptedDocuments(store, new DerivedKeys(new KeyFiles(store).unwrapRepositoryKey(KEY)));
        RunCatalog catalog = new RunCatalog(store, documents);
        catalog.listStorageIds("")
                .forEach(storageId -> catalog.readManifest(storageId)
                        .packs()
                        .keySet()
                        .forEach(pack -> required.add(pack.fileName())));
        assertThat(store.list(PackId.FOLDER)).extracting(BlobInfo::name).containsExactlyInAnyOrderElementsOf(required);
        assertThat(store.list(RunStorageId.MARKERS_FOLDER)).isEmpty();
        assertThat(store.list(UnreferencedPacks.FOLDER)).isEmpty();
    }
}

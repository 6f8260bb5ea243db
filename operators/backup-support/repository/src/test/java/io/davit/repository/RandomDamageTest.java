package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.chunk.Chunker;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.crypto.KeyFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunStorageIdFactory;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whichever single file is damaged or removed, a restore is exact or fails and names the file. {@code -Ddavit.damage.seeds} tries more repositories. */
class RandomDamageTest {

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private static final String SERIES = "shop/nightly";

    private enum Damage {
        REMOVE,
        FLIP_BIT,
        TRUNCATE,
        EMPTY,
        APPEND,
        OVERWRITE
    }

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final Map<RunId, Map<String, byte[]>> contentsByRun = new HashMap<>();
    private Instant now = Instant.parse("2026-12-21T01:00:00Z");

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("davit.damage.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void restoresExactlyOrReportsCorruptFile(long seed) {
        Random random = new Random(seed);
        RunId newest = writeRuns(random);
        Map<String, byte[]> intact = new TreeMap<>(blobStore.files);
        int failures = 0;
        for (Map.Entry<String, byte[]> file : intact.entrySet()) {
            for (Damage damage : Damage.values()) {
                blobStore.files.clear();
                blobStore.files.putAll(intact);
                blobStore.files.remove(file.getKey());
                corrupt(file.getValue(), damage, random).ifPresent(bytes -> blobStore.files.put(file.getKey(), bytes));
                String description = damage + " " + file.getKey();
                try {
                    Repository repository = openRepository();
                    RunId selected = repository
                            .findNewestVerifiedRun(SERIES, Assertions::fail)
                            .orElseThrow()
                            .id();
                    assertThat(selected).as(description).isEqualTo(newest);
                    assertThat(readRun(repository, selected))
                            .as(description)
                            .containsExactlyInAnyOrderEntriesOf(contentsByRun.get(selected));
                } catch (RepositoryException e) {
                    assertThat(e).as(description).hasMessageContaining(file.getKey());
                    failures++;
                }
            }
        }
        assertThat(failures).isBetween(1, intact.size() * Damage.values().length / 2);
    }

    @Test
    void reportsAManifestTruncatedAtAnyLength() {
        String manifest = manifestFileOf(writeRuns(new Random(1)));
        byte[] intact = blobStore.readAllBytes(manifest);
        for (int length = 0; length < 40; length++) {
            blobStore.files.put(manifest, Arrays.copyOf(intact, length));
            assertThatThrownBy(() -> openRepository().findNewestVerifiedRun(SERIES, Assertions::fail))
                    .hasMessageContaining(manifest);
        }
    }

    @Test
    void reportsLostRunUntilNewerRunExists() {
        String manifest = manifestFileOf(writeRuns(new Random(1)));
        blobStore.delete(manifest);
        openRepository().collectGarbage();
        assertThatThrownBy(() -> openRepository().findNewestVerifiedRun(SERIES, Assertions::fail))
                .hasMessageContainingAll(manifest, "specify it by name");

        RunId next = writeVerifiedRun("next", Map.of("a", new byte[1]));
        openRepository().collectGarbage();
        assertThat(openRepository()
                        .findNewestVerifiedRun(SERIES, Assertions::fail)
                        .map(Run::id))
                .contains(next);
        assertThat(blobStore.list(RunStorageId.fromFileName(manifest).verificationPrefix()))
                .isEmpty();
    }

    @Test
    void selectsNewestRunDespiteCorruptOlderRun() {
        RunId newest = writeRuns(new Random(1));
        blobStore.files.put(manifestFileOf(new RunId(SERIES, "run-1")), new byte[100]);
        assertThat(openRepository()
                        .findNewestVerifiedRun(SERIES, Assertions::fail)
                        .map(Run::id))
                .contains(newest);
    }

    private String manifestFileOf(RunId id) {
        RunStorageIdFactory names =
                new RunStorageIdFactory(new DerivedKeys(new KeyFiles(blobStore).unwrapRepositoryKey(KEY)));
        return blobStore
                .list(RunStorageId.MANIFESTS_FOLDER + names.runPrefix(id))
                .getFirst()
                .name();
    }

    private Repository openRepository() {
        return Repository.open(blobStore, KEY, () -> now);
    }

    /** Runs that share content, and the garbage of a deleted one. Returns the newest. */
    private RunId writeRuns(Random random) {
        Map<String, byte[]> contents = new TreeMap<>();
        RunId last = writeVerifiedRun("run-0", Map.of("deleted", randomBytes(random, 100)));
        openRepository().delete(last);
        for (int run = 1; run <= 3; run++) {
            for (int change = 0; change < 10; change++) {
                contents.put("objects/" + random.nextInt(20), randomBytes(random, random.nextInt(2000)));
            }
            contents.put(
                    "volumes/" + random.nextInt(2), randomBytes(random, random.nextInt(2 * Chunker.MIN_CHUNK_SIZE)));
            last = writeVerifiedRun("run-" + run, contents);
        }
        openRepository().collectGarbage();
        return last;
    }

    private RunId writeVerifiedRun(String name, Map<String, byte[]> contents) {
        now = now.plus(Duration.ofHours(1));
        RunId id = new RunId(SERIES, name);
        Repository repository = openRepository();
        try (RunWriter writer = repository.beginRun(id)) {
            contents.forEach(writer::add);
            writer.commit(Json.object());
        }
        repository.recordVerification(id, new Verification(now, true, contents.size(), "equal"));
        contentsByRun.put(id, Map.copyOf(contents));
        return id;
    }

    private static Map<String, byte[]> readRun(Repository repository, RunId id) {
        Map<String, byte[]> contents = new HashMap<>();
        try (RunReader reader = repository.openRun(id)) {
            reader.entries().forEach(entry -> contents.put(entry.path(), reader.read(entry)));
        }
        return contents;
    }

    private static Optional<byte[]> corrupt(byte[] intact, Damage damage, Random random) {
        return switch (damage) {
            case REMOVE -> Optional.empty();
            case FLIP_BIT -> {
                byte[] flipped = intact.clone();
                flipped[random.nextInt(intact.length)] ^= (byte) (1 << random.nextInt(8));
                yield Optional.of(flipped);
            }
            case TRUNCATE -> Optional.of(Arrays.copyOf(intact, random.nextInt(intact.length)));
            case EMPTY -> Optional.of(new byte[0]);
            case APPEND -> Optional.of(Arrays.copyOf(intact, intact.length + 1 + random.nextInt(100)));
            case OVERWRITE -> Optional.of(randomBytes(random, intact.length));
        };
    }

    private static byte[] randomBytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}

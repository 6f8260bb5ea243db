package io.davit.repository.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.pack.PackId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PackRepairerTest {

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());

    /** The sizes of an entry that shares its block, and of one that has several chunks and packs. */
    private static final int OBJECT_SIZE = 2000;

    private static final int DUMP_SIZE = 13 << 20;

    private final InMemoryBlobStore store = new InMemoryBlobStore();
    private Instant now = Instant.parse("2026-12-21T01:00:00Z");
    private final Repository repository = Repository.open(store, KEY, () -> now);

    @ParameterizedTest
    @ValueSource(ints = {OBJECT_SIZE, DUMP_SIZE})
    void verifiesRunsAgainOnceALaterOneHasStoredTheirChunks(int size) {
        byte[] content = randomBytes(size);
        RunId first = backUp("first", content);
        RunId sharing = backUp("sharing", content);
        flipBit(firstFile(PackId.FOLDER));
        assertThatThrownBy(() -> read(repository, first)).hasMessageContaining("is damaged");
        repository.assessDamage();
        assertThat(repository.runs()).hasSize(2).allMatch(Run::hasFailedVerification);

        RunId later = backUp("later", content);
        repository.assessDamage();
        deleteWithData(later);

        assertThat(repository.runs()).hasSize(2).allMatch(Run::isVerified);
        assertThat(repository.findCorruption()).isEmpty();
        assertThat(read(repository, sharing)).isEqualTo(content);

        deleteWithData(first);
        deleteWithData(sharing);
        assertThat(store.list(PackRepairer.FOLDER)).isEmpty();
    }

    @Test
    void readsTheChunksOfALostPackFromAnotherRunInAReadOnlyLocation() {
        byte[] content = randomBytes(DUMP_SIZE);
        RunId first = backUp("first", content);
        store.delete(firstFile(PackId.FOLDER));
        backUp("later", content);

        Repository readOnly = Repository.openExisting(new ReadOnlyBlobStore(store, "read-only"), KEY, () -> now);

        assertThat(read(readOnly, first)).isEqualTo(content);
    }

    @Test
    void skipsCorruptCopiesAndReplacements() {
        byte[] content = randomBytes(OBJECT_SIZE);
        for (int i = 0; i < 5; i++) {
            Set<String> earlier = Set.copyOf(store.files.keySet());
            backUp("corrupt-" + i, content);
            store.list(PackId.FOLDER).stream()
                    .map(BlobInfo::name)
                    .filter(pack -> !earlier.contains(pack))
                    .forEach(this::flipBit);
            backUp("unrelated-" + i, new byte[1]);
        }
        backUp("intact", content);
        RunId oldest = repository.runs().getLast().id();

        assertThat(read(repository, oldest)).isEqualTo(content);
        flipBit(firstFile(PackRepairer.FOLDER));
        assertThat(read(repository, oldest)).isEqualTo(content);
    }

    @Test
    void reportsFurtherDamageToARepairedPack() {
        byte[] content = randomBytes(OBJECT_SIZE);
        RunId first = backUp("first", content);
        String pack = firstFile(PackId.FOLDER);
        store.files.computeIfPresent(pack, (_, bytes) -> Arrays.copyOf(bytes, bytes.length + 1));
        repository.assessDamage();
        assertThat(repository.findRun(first).orElseThrow().isVerified()).isTrue();

        store.delete(pack);
        repository.assessDamage();

        assertThat(repository.findRun(first).orElseThrow().isVerified()).isFalse();
    }

    private RunId backUp(String name, byte[] content) {
        now = now.plusSeconds(60);
        RunId id = new RunId("shop/nightly", name);
        try (RunWriter writer = repository.beginRun(id)) {
            writer.add("data", content);
            writer.commit(Json.object());
        }
        repository.recordVerification(id, new Verification(now, true, 1, "intact"));
        return id;
    }

    private void deleteWithData(RunId id) {
        repository.delete(id);
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);
    }

    private String firstFile(String folder) {
        return store.list(folder).getFirst().name();
    }

    private void flipBit(String file) {
        store.files.computeIfPresent(file, (_, content) -> {
            content[100] ^= 1;
            return content;
        });
    }

    private static byte[] read(Repository from, RunId id) {
        try (RunReader reader = from.openRun(id)) {
            return reader.read(reader.entries().findFirst().orElseThrow());
        }
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}

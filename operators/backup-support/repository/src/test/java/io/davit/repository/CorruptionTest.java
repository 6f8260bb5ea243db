package io.davit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.gc.UnreferencedPacks;
import io.davit.repository.pack.PackId;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorruptionTest {

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private static final RunId MONDAY_RUN = new RunId("shop/nightly", "monday");
    private static final RunId TUESDAY_RUN = new RunId("shop/nightly", "tuesday");
    private static final RunId WEDNESDAY_RUN = new RunId("shop/nightly", "wednesday");

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private Instant now = Instant.parse("2026-12-21T01:00:00Z");
    private Repository repository;
    private String firstPack;
    private String firstManifest;

    @BeforeEach
    void writeTwoRuns() {
        repository = Repository.open(blobStore, KEY, () -> now);
        writeRun(MONDAY_RUN, "one", "two");
        firstPack = blobStore.list(PackId.FOLDER).getFirst().name();
        firstManifest = blobStore.list(RunStorageId.MANIFESTS_FOLDER).getFirst().name();
        now = now.plus(Duration.ofDays(1));
        writeRun(TUESDAY_RUN, "three", "four");
    }

    private void writeRun(RunId id, String... contents) {
        try (RunWriter writer = repository.beginRun(id)) {
            for (String content : contents) {
                writer.add(content, content.getBytes(UTF_8));
            }
            writer.commit(Json.object());
        }
    }

    private List<String> readRun(RunId id) {
        try (RunReader reader = repository.openRun(id)) {
            return reader.entries()
                    .map(reader::read)
                    .map(bytes -> new String(bytes, UTF_8))
                    .toList();
        }
    }

    private void flipBit(String file) {
        blobStore.files.computeIfPresent(file, (_, content) -> {
            byte[] flipped = content.clone();
            flipped[flipped.length / 2] ^= 1;
            return flipped;
        });
    }

    private void truncate(String file) {
        blobStore.files.computeIfPresent(file, (_, content) -> Arrays.copyOf(content, content.length - 1));
    }

    private static void assertFails(ThrowingCallable call, Reason reason, String... expectedMessage) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContainingAll(expectedMessage);
    }

    @Test
    void reportsAFlippedBitAndKeepsOtherRunsIntact() {
        flipBit(firstPack);
        assertFails(() -> readRun(MONDAY_RUN), Reason.Damaged, firstPack, "take a new backup");
        assertThat(readRun(TUESDAY_RUN)).containsExactly("four", "three");
    }

    @Test
    void detectsSwappedFiles() {
        String lastPack = blobStore.list(PackId.FOLDER).stream()
                .map(BlobInfo::name)
                .filter(pack -> !pack.equals(firstPack))
                .findFirst()
                .orElseThrow();
        byte[] first = blobStore.files.get(firstPack);
        blobStore.files.put(firstPack, blobStore.files.get(lastPack));
        blobStore.files.put(lastPack, first);
        assertFails(() -> readRun(MONDAY_RUN), Reason.Damaged, firstPack);
        assertFails(() -> readRun(TUESDAY_RUN), Reason.Damaged, lastPack);
    }

    @Test
    void newRunsDoNotReuseCorruptData() {
        flipBit(firstPack);
        assertFails(() -> readRun(MONDAY_RUN), Reason.Damaged, firstPack);
        repository.delete(TUESDAY_RUN);
        writeRun(WEDNESDAY_RUN, "one", "two");
        assertThat(readRun(WEDNESDAY_RUN)).containsExactly("one", "two");
    }

    @Test
    void detectsMissingAndTruncatedPacksWithoutReadingThem() {
        truncate(firstPack);
        assertThat(repository.findCorruption())
                .singleElement()
                .satisfies(problem -> assertThat(problem).hasMessageContainingAll(firstPack, "shop/nightly/monday"));

        blobStore.delete(firstPack);
        assertThat(repository.findCorruption())
                .extracting(RepositoryException::reason)
                .containsExactly(Reason.Missing);
        assertFails(() -> readRun(MONDAY_RUN), Reason.Missing, firstPack);
        repository.delete(TUESDAY_RUN);
        writeRun(WEDNESDAY_RUN, "one", "two");
        assertThat(readRun(WEDNESDAY_RUN)).containsExactly("one", "two");
    }

    @Test
    void listsOtherRunsWhenOneManifestIsCorrupt() {
        truncate(firstManifest);
        Repository reopened = Repository.openExisting(blobStore, KEY, () -> now);
        assertThat(reopened.runs()).extracting(Run::id).containsExactly(TUESDAY_RUN);
        assertThat(reopened.findCorruption())
                .singleElement()
                .satisfies(problem -> assertThat(problem).hasMessageContaining(firstManifest));
        assertFails(() -> reopened.findRun(MONDAY_RUN), Reason.Damaged, firstManifest);
        assertFails(reopened::collectGarbage, Reason.Damaged, firstManifest);

        reopened.delete(MONDAY_RUN);
        assertThat(reopened.findCorruption()).isEmpty();
        assertThat(reopened.collectGarbage().markedFiles()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys/", RunStorageId.VERIFICATIONS_FOLDER, UnreferencedPacks.FOLDER})
    void toleratesCorruptKeyVerificationAndGcFiles(String folder) {
        repository.recordVerification(MONDAY_RUN, new Verification(now, true, 2, "equal"));
        writeRun(WEDNESDAY_RUN, "five");
        repository.delete(WEDNESDAY_RUN);
        repository.collectGarbage();
        flipBit(blobStore.list(folder).getFirst().name());

        repository = Repository.open(blobStore, KEY, () -> now);
        assertThat(readRun(MONDAY_RUN)).containsExactly("one", "two");
        writeRun(WEDNESDAY_RUN, "one", "five");
        assertThat(readRun(WEDNESDAY_RUN)).containsExactly("five", "one");
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);
        assertThat(readRun(MONDAY_RUN)).containsExactly("one", "two");
        assertThat(readRun(WEDNESDAY_RUN)).containsExactly("five", "one");
    }

    @Test
    void usesLastRecordedVerificationDespiteClockSkew() {
        repository.recordVerification(
                MONDAY_RUN, new Verification(now.plus(Duration.ofDays(900)), true, 2, "by a clock that was ahead"));
        assertThat(repository.findRun(MONDAY_RUN).orElseThrow().isVerified()).isTrue();
        repository.recordVerification(MONDAY_RUN, new Verification(now, false, 2, "damaged"));
        assertThat(repository.findRun(MONDAY_RUN).orElseThrow().isVerified()).isFalse();
    }

    @Test
    void reportsACorruptVerificationUntilTheRunIsReverified() {
        Verification verification = new Verification(now, true, 2, "equal");
        repository.recordVerification(MONDAY_RUN, verification);
        String file =
                blobStore.list(RunStorageId.VERIFICATIONS_FOLDER).getFirst().name();
        flipBit(file);
        assertThat(repository.runs()).extracting(Run::id).containsExactly(TUESDAY_RUN);
        assertThat(repository.findCorruption())
                .singleElement()
                .satisfies(problem -> assertThat(problem).hasMessageContaining(file));
        assertThat(repository.readableRuns()).extracting(Run::id).containsExactly(TUESDAY_RUN, MONDAY_RUN);
        assertThat(repository.findRun(MONDAY_RUN).orElseThrow().verification()).isEmpty();

        repository.recordVerification(MONDAY_RUN, verification);
        assertThat(repository.runs()).extracting(Run::id).containsExactly(TUESDAY_RUN, MONDAY_RUN);
        assertThat(repository.findCorruption()).isEmpty();
    }

    @Test
    void opensWithAnyFlippedBitInOneKeyFile() {
        byte[] file = blobStore.readAllBytes("keys/1");
        for (int i = 0; i < file.length; i++) {
            byte[] flipped = file.clone();
            flipped[i] ^= 1;
            blobStore.files.put("keys/1", flipped);
            assertThat(Repository.open(blobStore, KEY, () -> now).runs()).hasSize(2);
        }
        blobStore.files.put("keys/1", new byte[10]);
        blobStore.files.put("keys/2", new byte[10]);
        assertFails(() -> Repository.open(blobStore, KEY, () -> now), Reason.Damaged, "keys/", "recover it");
    }

    @Test
    void ignoresForeignFilesAmongPacks() {
        blobStore.files.put(firstPack + ".bak", new byte[10]);
        blobStore.files.put("packs/notes", new byte[10]);
        assertThat(repository.collectGarbage().markedFiles()).isZero();
    }

    @Test
    void rejectsWrongKeys() {
        assertFails(
                () -> Repository.open(blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), () -> now),
                Reason.WrongKey,
                "this key");

        KeyEncryptionKey password = KeyEncryptionKey.ofPassword("correct horse battery");
        repository.addKey(password);
        assertThat(Repository.open(blobStore, password, () -> now).runs()).hasSize(2);

        repository.removeOtherKeys(password);
        assertFails(() -> Repository.open(blobStore, KEY, () -> now), Reason.WrongKey, "this key");
        KeyEncryptionKey wrong = KeyEncryptionKey.ofPassword("correct horse batterx");
        assertFails(() -> Repository.open(blobStore, wrong, () -> now), Reason.WrongKey, "this key");
        assertThat(Repository.open(blobStore, password, () -> now).runs()).hasSize(2);
    }

    @Test
    void doesNotReinitializeARepositoryWithoutKeys() {
        blobStore.list("keys/").forEach(file -> blobStore.delete(file.name()));
        assertFails(() -> Repository.open(blobStore, KEY, () -> now), Reason.Missing, "keys/", "recover");
    }

    @Test
    void reportsAnUnreachableKmsAsUnavailable() {
        KeyEncryptionKey unreachableKms = KeyEncryptionKey.ofKms(Path.of("none.sock"));
        assertFails(
                () -> repository.addKey(unreachableKms), Reason.Unavailable, "no KMS plugin is listening at none.sock");
    }

    @Test
    void reportsMissingRepositoryAndMissingRun() {
        assertFails(
                () -> Repository.openExisting(new InMemoryBlobStore(), KEY, () -> now),
                Reason.Missing,
                "no repository");
        assertFails(() -> repository.openRun(WEDNESDAY_RUN), Reason.Missing, "shop/nightly/wednesday");
    }

    @Test
    void invalidatesVerificationOfRunWithLostPack() {
        Stream.of(MONDAY_RUN, TUESDAY_RUN)
                .forEach(id -> repository.recordVerification(id, new Verification(now, true, 2, "intact")));
        blobStore.delete(firstPack);

        repository.assessDamage("shop/nightly");

        assertThat(repository.runs())
                .filteredOn(Run::isVerified)
                .extracting(Run::id)
                .containsExactly(TUESDAY_RUN);
        assertThat(repository
                        .findRun(MONDAY_RUN)
                        .flatMap(Run::verification)
                        .orElseThrow()
                        .message())
                .contains(firstPack, "is missing");
    }
}

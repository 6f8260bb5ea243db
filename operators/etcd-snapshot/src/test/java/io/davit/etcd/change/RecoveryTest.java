package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecoveryPoint;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.storage.Archive;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore returns the state that was asked for, or fails and says why. */
@NeedsEtcd
class RecoveryTest {

    private static final String SERIES = "shop/etcd/main";
    private static final RecoveryTarget LATEST_TARGET = new RecoveryTarget(null, null, null);
    private static final Pattern INTACT_REVISION_PATTERN =
            Pattern.compile("last intact revision is (\\d+)\\..* specify snapshot (\\S+)");
    private static final long SEED = Long.getLong("davit.etcd.seed", 1);

    private final Random random = new Random(SEED);
    private final KeyEncryptionKey key = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());

    @TempDir
    private Path folder;

    private EtcdServer etcd;
    private MemberClient member;
    private Repository repository;

    @BeforeEach
    void start() throws Exception {
        etcd = EtcdServer.start(folder);
        member = MemberClient.forEndpoint(etcd.url(), null);
        repository = Repository.open(new FileBlobStore(folder.resolve("copies")), key, InstantSource.system());
    }

    @AfterEach
    void stop() {
        repository.close();
        member.close();
        etcd.close();
    }

    private EtcdSnapshotRepository snapshotRepository(Repository backingRepository) {
        return new EtcdSnapshotRepository(backingRepository, folder.resolve("scratch"), InstantSource.system());
    }

    private Run takeSnapshot(String name) throws IOException {
        Run run = snapshotRepository(repository).takeSnapshot(member, new RunId(SERIES, name), name, _ -> {});
        repository.recordVerification(run.id(), snapshotRepository(repository).verify(run));
        return run;
    }

    private ChangeRecorder startRecorder(Run run) throws InterruptedException {
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, run);
        ChangeRecorder recorder = new ChangeRecorder(
                member,
                changeLog,
                changeLog.lastRevision().orElse(SnapshotMetadata.of(run).revision()),
                Duration.ofMillis(200));
        recorder.poll(); // the watch is created
        return recorder;
    }

    private long putRandomKey() throws Exception {
        etcd.runEtcdctl("put", "key" + random.nextInt(4), "value " + random.nextLong());
        return member.status().revision();
    }

    private long putAndRecord(ChangeRecorder recorder) throws Exception {
        long revision = putRandomKey();
        while (recorder.writtenRevision() < revision) {
            recorder.poll();
        }
        return revision;
    }

    /** @param keys the keys that exist at the revision, with their versions and values */
    private record State(long revision, List<String> keys) {}

    /** Opens the repository anew, as the command does. */
    private State restore(RecoveryTarget target) throws IOException {
        Path data = Files.createTempDirectory(folder, "restored");
        try (Repository repository =
                Repository.openExisting(new FileBlobStore(folder.resolve("copies")), key, InstantSource.system())) {
            RecoveryPoint point = new RecoveryPointResolver(repository, SERIES).find(target, Instant.now());
            InitialCluster cluster = InitialCluster.parse("m1=http://127.0.0.1:2380", "restored");
            snapshotRepository(repository)
                    .restore(point.run(), Optional.of(point.revision()), cluster, "m1", 1000, data);
            return new State(point.revision(), readKeys(data.resolve("member/snap/db"), 0));
        } finally {
            Archive.delete(data);
        }
    }

    private static List<String> readKeys(Path file, long revision) throws IOException {
        try (EtcdDatabase database = EtcdDatabase.open(file)) {
            return database.list("", revision).stream()
                    .map(entry -> "%s, version %d: %s"
                            .formatted(entry, entry.version(), new String(entry.value(), StandardCharsets.UTF_8)))
                    .toList();
        }
    }

    @ParameterizedTest(name = "with changes: {0}")
    @ValueSource(booleans = {true, false})
    void neverRestoresWrongDataFromDamagedFiles(boolean withChanges) throws Exception {
        putRandomKey();
        Run first = takeSnapshot("first");
        if (withChanges) {
            try (ChangeRecorder recorder = startRecorder(first)) {
                putAndRecord(recorder);
                takeSnapshot("second");
                putAndRecord(recorder);
                putAndRecord(recorder);
                EtcdSnapshotRepository.changeLog(repository, first).mergeSegments();
                putAndRecord(recorder);
                putAndRecord(recorder);
            }
        } else {
            putRandomKey();
            takeSnapshot("second");
        }
        State expected = new State(member.status().revision(), readKeys(etcd.saveSnapshot("expected.db"), 0));
        assertThat(restore(LATEST_TARGET)).isEqualTo(expected);

        int explicit = 0;
        for (Path file : listRepositoryFiles()) {
            byte[] content = Files.readAllBytes(file);
            byte[] flipped = content.clone();
            flipped[random.nextInt(flipped.length)] ^= (byte) (1 << random.nextInt(8));
            byte[] truncated = Arrays.copyOf(content, random.nextInt(content.length));
            Files.delete(file);
            explicit += assertExactRestoreOrError(expected, "removed " + file);
            for (byte[] damaged : List.of(flipped, truncated)) {
                Files.write(file, damaged);
                explicit +=
                        assertExactRestoreOrError(expected, "%d bytes of damaged %s".formatted(damaged.length, file));
            }
            Files.write(file, content);
        }
        assertThat(explicit).as("failures that offered an earlier revision").isGreaterThanOrEqualTo(6);
    }

    private List<Path> listRepositoryFiles() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("copies"))) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                    .sorted()
                    .toList();
        }
    }

    /** Returns 1 if the restore failed and offered an earlier revision, which must then be exact. */
    private int assertExactRestoreOrError(State expected, String damage) throws IOException {
        String description = "seed %d, %s".formatted(SEED, damage);
        try {
            assertThat(restore(LATEST_TARGET)).as(description).isEqualTo(expected);
            return 0;
        } catch (RepositoryException e) {
            assertThat(e.getMessage())
                    .as(description)
                    .contains(folder.resolve("copies").toString());
            return 0;
        } catch (EtcdException e) {
            assertThat(e.getMessage()).as(description).containsAnyOf("damaged", "missing");
            Matcher offer = INTACT_REVISION_PATTERN.matcher(String.valueOf(e.getMessage()));
            assertThat(offer.find()).as("%s: %s", description, e.getMessage()).isTrue();
            long intact = Long.parseLong(offer.group(1));
            assertThat(restore(new RecoveryTarget(offer.group(2), intact, null)).keys())
                    .as(description)
                    .isEqualTo(readKeys(folder.resolve("expected.db"), intact));
            return 1;
        }
    }

    private long revisionAt(Instant time) throws IOException {
        return restore(new RecoveryTarget(null, null, time)).revision();
    }

    /** Takes a sample as the sampler does, and returns a time that it covers. */
    private Instant sampleQuietMoment(Run run) {
        Instant reachedBy = Instant.now();
        Instant moment = Instant.now();
        EtcdSnapshotRepository.changeLog(repository, run)
                .samples()
                .add(List.of(new RevisionSample(member.status().revision(), reachedBy, Instant.now())));
        return moment;
    }

    @Test
    void restoresNoChangeAfterTheTargetTime() throws Exception {
        Instant before = Instant.now();
        Run first = takeSnapshot("first");
        List<Instant> times = new ArrayList<>();
        try (ChangeRecorder recorder = startRecorder(first)) {
            for (int i = 0; i < 4; i++) {
                times.add(sampleQuietMoment(first));
                putAndRecord(recorder);
                if (i == 2) {
                    takeSnapshot("second");
                }
            }
            times.add(sampleQuietMoment(first));
        }
        EtcdSnapshotRepository.changeLog(repository, first).mergeSegments();

        for (int i = 0; i < times.size(); i++) {
            assertThat(revisionAt(times.get(i))).isEqualTo(i + 1);
        }
        RecoveryPointResolver.RestorableRange range =
                new RecoveryPointResolver(repository, SERIES).restorableRange(first);
        assertThat(revisionAt(range.earliest())).isPositive();
        assertThat(revisionAt(range.latest())).isPositive();
        assertThatThrownBy(() -> revisionAt(Instant.now())).hasMessageContaining("changes after revision 5");
        assertThatThrownBy(() -> revisionAt(before)).hasMessageContaining("no verified snapshot at or before");
        assertThatThrownBy(() -> revisionAt(Instant.now().plusSeconds(3600))).hasMessageContaining("in the future");
    }

    @Test
    void doesNotTakeAnOpenWatchAsProofOfATime() throws Exception {
        Run first = takeSnapshot("first");
        Instant later = Instant.now().plusSeconds(3600);
        try (ChangeRecorder late = new ChangeRecorder(
                member, EtcdSnapshotRepository.changeLog(repository, first), 1, InstantSource.fixed(later))) {
            late.poll(); // the watch is created
            putAndRecord(late);
        }
        RecoveryPointResolver points = new RecoveryPointResolver(repository, SERIES);

        assertThatThrownBy(() -> points.find(new RecoveryTarget(null, null, later.minusSeconds(60)), later))
                .hasMessageContaining("not recorded when the changes after revision 1")
                .hasMessageContaining("which can be restored is " + SnapshotMetadata.timeOf(first));
        assertThat(revisionAt(SnapshotMetadata.timeOf(first))).isOne();
        assertThat(points.find(LATEST_TARGET, later).time()).isEqualTo(new StateTime.NoLaterThan(later));
    }

    @Test
    void restoresANamedSnapshotWhoseChangesHaveExpired() throws Exception {
        Run first = takeSnapshot("first");
        try (ChangeRecorder recorder = startRecorder(first)) {
            putAndRecord(recorder);
            takeSnapshot("second");
            putAndRecord(recorder);
            takeSnapshot("third");
        }
        EtcdSnapshotRepository.changeLog(repository, first).deleteBefore(2);

        assertThat(restore(new RecoveryTarget("first", null, null)).revision()).isEqualTo(1);
        assertThat(restore(new RecoveryTarget("second", null, null)).revision()).isEqualTo(3);
    }
}

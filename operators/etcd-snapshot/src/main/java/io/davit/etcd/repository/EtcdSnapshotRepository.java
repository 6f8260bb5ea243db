package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.change.Recording;
import io.davit.etcd.datadir.DataDirectoryWriter;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.datadir.RevisionHash;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.KeyValueHash;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberStatus;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.Finding;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.Entry;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores, verifies and restores the etcd snapshots in one repository, with their subsequent changes. */
public final class EtcdSnapshotRepository {

    private static final String SNAPSHOT_FILE = "snapshot.db";
    private static final InitialCluster VERIFICATION_CLUSTER =
            InitialCluster.parse("test=http://127.0.0.1:2380", "test");
    private static final String VERIFICATION_MEMBER_NAME = "test";

    private final Repository repository;
    private final Path scratchDirectory;
    private final InstantSource clock;

    /**
     * @param scratchDirectory a directory with space for two databases
     */
    public EtcdSnapshotRepository(Repository repository, Path scratchDirectory, InstantSource clock) {
        this.repository = repository;
        this.scratchDirectory = scratchDirectory;
        this.clock = clock;
    }

    /** Takes a snapshot of a member, and stores it if it matches the hash that the member reports. */
    public Run takeSnapshot(MemberClient member, RunId id, String objectUid, Consumer<String> progress)
            throws IOException {
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory)) {
            Path file = folder.resolve(SNAPSHOT_FILE);
            MemberStatus status = member.status();
            Optional<String> history = resolveHistoryId(id, member, status.clusterId());
            Instant requested = clock.instant();
            // etcd fixes the snapshot's revision before it sends the first byte.
            AtomicReference<@Nullable Instant> received = new AtomicReference<>();
            member.saveSnapshot(file, bytes -> {
                received.compareAndSet(null, clock.instant());
                progress.accept("taking the snapshot: %d MB".formatted(bytes >> 20));
            });
            progress.accept("comparing the snapshot with etcd");
            KeyValueHash keyValueHash = verifyHash(member, file);
            progress.accept("storing the snapshot");
            try (RunWriter run = repository.beginRun(id);
                    EtcdDatabase snapshot = EtcdDatabase.open(file);
                    InputStream content = Files.newInputStream(file)) {
                run.add(SNAPSHOT_FILE, content);
                return LatestSnapshot.save(
                        repository,
                        run.commit(new SnapshotMetadata(
                                        objectUid,
                                        member.endpoint(),
                                        status.version(),
                                        status.clusterId(),
                                        history.orElse(run.id().name()),
                                        keyValueHash,
                                        OptionalLong.of(snapshot.permanentValueBytes()),
                                        Optional.of(SnapshotMetadata.sampleOf(
                                                keyValueHash.revision(),
                                                requested,
                                                Objects.requireNonNull(received.get()))))
                                .toJson()));
            }
        }
    }

    /**
     * Returns the history of the previous snapshot, or a new one if etcd has since changed its cluster ID or gone back
     * to an earlier revision.
     */
    private Optional<String> resolveHistoryId(RunId id, MemberClient member, long cluster) {
        Optional<Run> before = repository.ownClusterRuns(id.series()).stream()
                .findFirst()
                .filter(run -> SnapshotMetadata.of(run).clusterId() == cluster);
        if (before.isEmpty()) {
            return Optional.empty();
        }
        ChangeLog changeLog = changeLog(repository, before.get());
        long retained = Math.max(
                SnapshotMetadata.of(before.get()).revision(),
                changeLog.lastRevision().orElse(0L));
        if (member.awaitLinearizableRead().revision() < retained) {
            changeLog.close();
        }
        return changeLog.isClosed()
                ? Optional.empty()
                : Optional.of(SnapshotMetadata.of(before.get()).historyId());
    }

    private static KeyValueHash verifyHash(MemberClient member, Path file) throws IOException {
        try (EtcdDatabase snapshot = EtcdDatabase.open(file)) {
            KeyValueHash keyValueHash = member.hashKv(snapshot.revision());
            if (snapshot.compactedRevision() == snapshot.revision()
                    && keyValueHash.compactedRevision() < snapshot.revision()) {
                // For the revision of a compaction, etcd 3.6 returns a stored hash that covers what was removed.
                keyValueHash = member.hashCurrentKv(snapshot.revision());
            }
            if (RevisionHash.compute(snapshot, keyValueHash).hash() != keyValueHash.hash()) {
                throw new EtcdException(
                        Reason.Different,
                        "the hash of the snapshot from %s differs from etcd's at revision %d; compare the members with: etcdctl endpoint hashkv --cluster"
                                .formatted(member.endpoint(), keyValueHash.revision()));
            }
            return keyValueHash;
        }
    }

    /** Restores the snapshot into a data directory, and compares it with the hash that etcd reported. */
    public Verification verify(Run run) throws IOException {
        return verify(run, SnapshotMetadata.of(run).reportedHash(), ChangeSet.NONE);
    }

    /**
     * Restores an earlier snapshot with all changes up to a later one, and compares the result with the later one's
     * hash.
     */
    public Verification verifyChanges(Run previous, Run later) throws IOException {
        KeyValueHash keyValueHash = SnapshotMetadata.of(later).reportedHash();
        return verify(
                previous,
                keyValueHash,
                changeLog(repository, previous)
                        .changesAfter(SnapshotMetadata.of(previous).revision(), keyValueHash.revision()));
    }

    private Verification verify(Run run, KeyValueHash expected, ChangeSet changes) throws IOException {
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory)) {
            Path data = folder.resolve("data");
            try (EtcdDatabase snapshot = downloadAndOpen(run, folder.resolve(SNAPSHOT_FILE))) {
                long reached = Math.max(snapshot.revision(), changes.lastRevision());
                if (reached != expected.revision()) {
                    return verificationResult(
                            false, 0, "it ends at revision %d instead of %d".formatted(reached, expected.revision()));
                }
                DataDirectoryWriter.forVerification(snapshot, changes, VERIFICATION_CLUSTER)
                        .write(VERIFICATION_MEMBER_NAME, data);
            }
            try (EtcdDatabase restored = EtcdDatabase.open(data.resolve("member/snap/db"))) {
                RevisionHash hash = RevisionHash.compute(restored, expected);
                return hash.hash() == expected.hash()
                        ? verificationResult(
                                true,
                                hash.entryCount(),
                                "the restored hash matches etcd's at revision " + expected.revision())
                        : verificationResult(
                                false,
                                hash.entryCount(),
                                "the restored hash differs from etcd's at revision " + expected.revision());
            }
        } catch (RepositoryException | EtcdException e) {
            if (e instanceof RepositoryException broken && broken.reason() == RepositoryException.Reason.Unavailable) {
                throw e;
            }
            return verificationResult(false, 0, String.valueOf(e.getMessage()));
        }
    }

    private Verification verificationResult(boolean passed, long compared, String message) {
        return new Verification(clock.instant(), passed, compared, message);
    }

    /** Downloads the snapshot to a file, and checks it for corruption. */
    private EtcdDatabase downloadAndOpen(Run run, Path file) throws IOException {
        try (RunReader reader = repository.openRun(run.id())) {
            Entry entry = reader.entries()
                    .filter(each -> each.path().equals(SNAPSHOT_FILE))
                    .findFirst()
                    .orElseThrow(() -> new EtcdException(Reason.NoSnapshot, run.id() + " is not an etcd snapshot"));
            try (InputStream content = reader.open(entry)) {
                Files.copy(content, file);
            }
        }
        EtcdDatabase snapshot = EtcdDatabase.open(file);
        List<Finding> findings = snapshot.verify();
        if (!findings.isEmpty()) {
            snapshot.close();
            throw new EtcdException(Reason.Damaged, findings.getFirst().message());
        }
        return snapshot;
    }

    /**
     * @param revision the last restored revision
     */
    public record RestoreResult(Run run, long revision, long bumpedRevision) {}

    /**
     * Writes the data directory of one member.
     *
     * @param until the last revision to restore; empty for all
     * @throws EtcdException with the reason {@code Damaged} if requested changes are lost
     */
    public RestoreResult restore(
            Run run, Optional<Long> until, InitialCluster cluster, String member, long revisionBump, Path directory)
            throws IOException {
        DataDirectoryWriter.requireEmpty(directory);
        long first = SnapshotMetadata.of(run).revision();
        ChangeSet changes = changeLog(repository, run).changesAfter(first, until.orElse(Long.MAX_VALUE));
        if (changes.corruptionMessage().isPresent()) {
            throw RecoveryPoint.corruptionException(changes.corruptionMessage().get(), run, changes.lastRevision());
        }
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory);
                EtcdDatabase snapshot = downloadAndOpen(run, folder.resolve(SNAPSHOT_FILE))) {
            long revision = Math.max(snapshot.revision(), changes.lastRevision());
            if (until.isPresent() && until.get() != revision) {
                throw new EtcdException(
                        Reason.NoRevision,
                        "revision %d cannot be restored from %s, which covers revisions %d to %d"
                                .formatted(until.get(), run.id(), first, revision));
            }
            long continued = Math.addExact(revision, revisionBump);
            new DataDirectoryWriter(snapshot, changes, cluster, continued).write(member, directory);
            return new RestoreResult(run, revision, continued);
        }
    }

    /** Consumes a data directory, which is deleted afterward. */
    public interface DirectoryConsumer {
        void accept(Path directory) throws IOException;
    }

    /** Writes a temporary data directory and passes it to the receiver. */
    public RestoreResult restore(
            Run run,
            Optional<Long> until,
            InitialCluster cluster,
            String member,
            long revisionBump,
            DirectoryConsumer receiver)
            throws IOException {
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory)) {
            Path data = folder.resolve("data");
            RestoreResult restored = restore(run, until, cluster, member, revisionBump, data);
            receiver.accept(data);
            return restored;
        }
    }

    /** Returns the change log of a snapshot, which all snapshots of the same history share. */
    public static ChangeLog changeLog(Repository repository, Run run) {
        return new ChangeLog(repository, recordingBase(run).changeLogName());
    }

    public static Recording.Base recordingBase(Run run) {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        return new Recording.Base(
                changeLogName(run.id().series(), metadata.historyId()), metadata.clusterId(), metadata.revision());
    }

    static String changeLogName(String series, String historyId) {
        return series + "/" + historyId;
    }

    /** Deletes an expired snapshot, so that a restore does not report it as lost. */
    public static void delete(Repository repository, Run run) {
        LatestSnapshot.delete(repository, run);
        repository.delete(run.id());
    }
}

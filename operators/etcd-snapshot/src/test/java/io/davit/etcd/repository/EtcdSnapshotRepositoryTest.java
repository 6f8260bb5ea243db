package io.davit.etcd.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.change.ChangeRecorder;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.MemberClient;
import io.davit.port.FreePort;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stories of lost data, each with a real etcd. */
@NeedsEtcd
class EtcdSnapshotRepositoryTest {

    private static final String SERIES = "shop/etcd";
    private static final InitialCluster INITIAL_CLUSTER = InitialCluster.parse("m1=http://127.0.0.1:2380", "restored");

    @TempDir
    Path folder;

    private EtcdServer etcd;
    private MemberClient member;
    private Repository repository;
    private EtcdSnapshotRepository snapshotRepository;
    private BlobStore blobStore;

    @BeforeEach
    void start() throws Exception {
        etcd = EtcdServer.start(Files.createDirectory(folder.resolve("lost")));
        member = MemberClient.forEndpoint(etcd.url(), null);
        blobStore = createBlobStore();
        repository = Repository.open(
                blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system());
        snapshotRepository = new EtcdSnapshotRepository(repository, folder.resolve("scratch"), InstantSource.system());
    }

    @AfterEach
    void stop() {
        member.close();
        repository.close();
        etcd.close();
    }

    /** Where copies are kept. */
    BlobStore createBlobStore() {
        return new FileBlobStore(folder.resolve("copies"));
    }

    private Run takeSnapshot(String name) throws IOException {
        return snapshotRepository.takeSnapshot(member, new RunId(SERIES, name), "test", action -> {});
    }

    private static void recordUntil(ChangeRecorder recorder, long revision) throws InterruptedException {
        while (recorder.writtenRevision() < revision) {
            recorder.poll();
        }
    }

    private EtcdServer restoreAndStart(Run run, Optional<Long> until, Path directory) throws Exception {
        snapshotRepository.restore(run, until, INITIAL_CLUSTER, "m1", 1000, directory.resolve("data"));
        return EtcdServer.start(directory);
    }

    private long put(String key, String value) throws Exception {
        String response = etcd.runEtcdctl("put", key, value, "-w", "fields");
        return response.lines()
                .filter(line -> line.startsWith("\"Revision\""))
                .mapToLong(line -> Long.parseLong(line.split(": ")[1]))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void takesASnapshotOfABusyEtcdThatWasNeverCompacted() throws Exception {
        long revision = put("key", "before");

        Run run = snapshotRepository.takeSnapshot(member, new RunId(SERIES, "busy"), "test", action -> {
            if (action.startsWith("comparing")) {
                assertThatNoException().isThrownBy(() -> put("key", "after"));
            }
        });

        assertThat(SnapshotMetadata.of(run).revision()).isEqualTo(revision);
    }

    @Test
    void restoresChangesAfterTheSnapshot() throws Exception {
        put("kept", "1");
        put("gone", "1");
        Run first = takeSnapshot("first");
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
        assertThat(snapshotRepository.verify(first)).matches(Verification::passed, "is restored for a test");

        long middle;
        Run second;
        try (ChangeRecorder recorder =
                new ChangeRecorder(member, changeLog, SnapshotMetadata.of(first).revision())) {
            String lease = etcd.runEtcdctl("lease", "grant", "3600").split(" ")[1];
            etcd.runEtcdctl("put", "leased", "new", "--lease=" + lease);
            middle = put("kept", "2");
            etcd.runEtcdctl("del", "gone");
            etcd.runEtcdctl("put", "ends", "soon", "--lease=" + lease);
            etcd.runEtcdctl("lease", "revoke", lease);
            recordUntil(recorder, put("last", "1"));
            second = takeSnapshot("second");
        }
        assertThat(snapshotRepository.verifyChanges(first, second))
                .matches(Verification::passed, "the chain leads there");
        etcd.close();

        try (EtcdServer server = restoreAndStart(first, Optional.empty(), folder.resolve("all"))) {
            assertThat(server.runEtcdctl("get", "", "--prefix", "--keys-only").split("\\s+"))
                    .containsExactly("kept", "last");
            assertThat(server.runEtcdctl("get", "kept", "--print-value-only")).isEqualTo("2\n");
        }
        try (EtcdServer server = restoreAndStart(first, Optional.of(middle), folder.resolve("earlier"))) {
            assertThat(server.runEtcdctl("get", "", "--prefix", "--keys-only").split("\\s+"))
                    .containsExactly("gone", "kept", "leased");
            assertThat(server.runEtcdctl("lease", "list"))
                    .as("the lease was granted after the snapshot")
                    .contains("found 1");
        }
        assertThatThrownBy(() -> snapshotRepository.restore(
                        first, Optional.of(middle + 1000), INITIAL_CLUSTER, "m1", 1000, folder.resolve("future")))
                .hasMessageContaining("cannot be restored");
    }

    @Test
    void restoresOnlyCurrentValuesSoThatTheDatabaseFitsItsQuota() throws Exception {
        String value = "x".repeat(100_000);
        put("deleted", value);
        put("report", value);
        put("untouched", "1");
        Run first = takeSnapshot("first");
        try (ChangeRecorder recorder = new ChangeRecorder(
                member,
                EtcdSnapshotRepository.changeLog(repository, first),
                SnapshotMetadata.of(first).revision())) {
            String lease = etcd.runEtcdctl("lease", "grant", "3600").split(" ", -1)[1];
            etcd.runEtcdctl("put", "deleted", "leased", "--lease=" + lease);
            etcd.runEtcdctl("del", "deleted");
            for (int i = 0; i < 20; i++) {
                put("report", i + value);
            }
            recordUntil(recorder, member.status().revision());
        }
        Path restored = folder.resolve("restored");

        snapshotRepository.restore(first, Optional.empty(), INITIAL_CLUSTER, "m1", 1000, restored.resolve("data"));

        assertThat(Files.size(restored.resolve("data/member/snap/db"))).isLessThan(200_000);
        try (EtcdServer found = EtcdServer.start(restored, "--quota-backend-bytes=1000000")) {
            assertThat(found.runEtcdctl("get", "", "--prefix").lines())
                    .containsExactly("report", "19" + value, "untouched", "1");
            assertThat(found.runEtcdctl("get", "report", "-w", "fields")).contains("\"Version\" : 21");
            assertThat(found.runEtcdctl("lease", "list")).contains("found 0 leases");
            assertThat(found.runEtcdctl("put", "report", value)).startsWith("OK");
        }
    }

    @Test
    void restoresSeveralMembersFromOneSnapshot() throws Exception {
        put("kept", "1");
        Run run = takeSnapshot("only");
        etcd.close();
        String cluster = "m1=%s,m2=%s,m3=%s".formatted(freeUrl(), freeUrl(), freeUrl());
        for (String name : List.of("m1", "m2", "m3")) {
            snapshotRepository.restore(
                    run,
                    Optional.empty(),
                    InitialCluster.parse(cluster, "restored"),
                    name,
                    1000,
                    folder.resolve(name).resolve("data"));
        }

        List<EtcdServer> members = EtcdServer.startMembers(folder, cluster);
        try {
            assertThat(members.getFirst().runEtcdctl("member", "list").lines()).hasSize(3);
            members.getFirst().runEtcdctl("put", "new", "2");
            assertThat(members.getLast().runEtcdctl("get", "", "--prefix", "--print-value-only"))
                    .isEqualTo("1\n2\n");
            members.getFirst().close();
            putWithRetry(members.getLast());
        } finally {
            members.forEach(EtcdServer::close);
        }
    }

    /** What is sent to the leader that has just gone is lost: clients try again. */
    private static void putWithRetry(EtcdServer member) throws Exception {
        for (int attempts = 1; true; attempts++) {
            try {
                member.runEtcdctl("put", "new", "written by the other two");
                return;
            } catch (IllegalStateException e) {
                if (attempts == 5) {
                    throw e;
                }
            }
        }
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + FreePort.next();
    }

    @Test
    void twoRecordersWriteEachChangeOnce() throws Exception {
        Run first = takeSnapshot("first");
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
        long start = SnapshotMetadata.of(first).revision();
        try (ChangeRecorder old = new ChangeRecorder(member, changeLog, start);
                ChangeRecorder successor = new ChangeRecorder(member, changeLog, start)) {
            recordUntil(old, put("a", "1"));
            recordUntil(successor, put("a", "2"));
            recordUntil(old, put("b", "1"));
        }
        try (ChangeRecorder next =
                new ChangeRecorder(member, changeLog, changeLog.lastRevision().orElseThrow())) {
            recordUntil(next, put("a", "3"));
        }
        assertThat(snapshotRepository.verifyChanges(first, takeSnapshot("second")))
                .matches(Verification::passed, "without a gap");
    }

    @Test
    void stopsReadingChangeLogAtCompactedRevisions() throws Exception {
        Run first = takeSnapshot("first");
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
        long start = SnapshotMetadata.of(first).revision();
        put("a", "1");
        long last = put("a", "2");
        etcd.runEtcdctl("compact", Long.toString(last));
        try (ChangeRecorder late = new ChangeRecorder(member, changeLog, start)) {
            assertThatThrownBy(() -> recordUntil(late, last))
                    .isInstanceOfSatisfying(
                            EtcdException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Compacted));
        }
        Run second = takeSnapshot("second");
        try (ChangeRecorder restarted = new ChangeRecorder(
                member, changeLog, SnapshotMetadata.of(second).revision())) {
            recordUntil(restarted, put("a", "3"));
        }
        assertThat(changeLog.changesAfter(start, Long.MAX_VALUE).lastRevision()).isEqualTo(start);
        assertThat(snapshotRepository.verifyChanges(first, second).passed()).isFalse();
        assertThat(changeLog
                        .changesAfter(SnapshotMetadata.of(second).revision(), Long.MAX_VALUE)
                        .lastRevision())
                .isEqualTo(last + 1);
    }

    @Test
    void startsNewHistoryAfterEtcdRollback() throws Exception {
        Run first = takeSnapshot("first");
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
        long start = SnapshotMetadata.of(first).revision();
        put("a", "1");
        put("a", "2");
        long last = put("a", "3");
        try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, start)) {
            recordUntil(recorder, last);
        }
        etcd.close();
        Path old = folder.resolve("old");
        snapshotRepository.restore(first, Optional.of(start), INITIAL_CLUSTER, "m1", 1, old.resolve("data"));

        try (EtcdServer restored = EtcdServer.start(old);
                MemberClient back = MemberClient.forEndpoint(restored.url(), null);
                ChangeRecorder recorder = new ChangeRecorder(back, changeLog, last)) {
            assertThatThrownBy(() -> recordUntil(recorder, Long.MAX_VALUE))
                    .isInstanceOfSatisfying(
                            EtcdException.class, e -> assertThat(e.reason()).isEqualTo(Reason.WentBack));
            Run second = snapshotRepository.takeSnapshot(back, new RunId(SERIES, "second"), "test", action -> {});
            assertThat(EtcdSnapshotRepository.changeLog(repository, second).lastRevision())
                    .as("nothing of the old one")
                    .isEmpty();
            assertThat(changeLog.lastRevision()).contains(last);
        }
    }

    @Test
    void noticesDeletedDataButNotExpiredOrCompactedData() throws Exception {
        String value = "x".repeat(120_000);
        String lease = etcd.runEtcdctl("lease", "grant", "3600").split(" ")[1];
        for (int i = 0; i < 10; i++) {
            put("overwritten", value);
            etcd.runEtcdctl("put", "events/" + i, value, "--lease=" + lease);
        }
        takeVerifiedSnapshot(repository, "busy");
        etcd.runEtcdctl("lease", "revoke", lease);
        etcd.runEtcdctl("compact", "--physical", Long.toString(put("small", "1")));
        etcd.runEtcdctl("defrag");
        takeVerifiedSnapshot(repository, "compacted");
        for (int i = 0; i < 10; i++) {
            put("objects/" + i, value);
        }
        takeVerifiedSnapshot(repository, "full");
        etcd.runEtcdctl("del", "--prefix", "objects/");
        takeVerifiedSnapshot(repository, "emptied");

        assertThat(StoreChange.findRecent(repository.runs(), Instant.now()))
                .map(StoreChange::warning)
                .singleElement()
                .asString()
                .startsWith("The store shrank from 1289 to 117 KiB. Snapshot full has");
        assertThat(StoreChange.findRecent(repository.runs(), Instant.now().plus(Duration.ofDays(7))))
                .isEmpty();
    }

    @Test
    void doesNotChooseTheSnapshotOfARebuiltClusterUnlessItIsNamed() throws Exception {
        takeVerifiedSnapshot(repository.forCluster(_ -> new Origin("lost", 1)), "with-data");
        Repository rebuilt = repository.forCluster(_ -> new Origin("rebuilt", 1));
        takeVerifiedSnapshot(rebuilt, "empty");
        RecoveryPointResolver resolver = new RecoveryPointResolver(rebuilt, SERIES);

        assertThatThrownBy(() -> resolver.find(new RecoveryTarget(null, null, null), Instant.now()))
                .hasMessageContaining("with-data of the earlier cluster lost");
        assertThat(resolver.find(new RecoveryTarget("empty", null, null), Instant.now())
                        .run()
                        .id()
                        .name())
                .isEqualTo("empty");
    }

    private void takeVerifiedSnapshot(Repository target, String name) throws IOException {
        Run run = new EtcdSnapshotRepository(target, folder.resolve("scratch"), InstantSource.system())
                .takeSnapshot(member, new RunId(SERIES, name), "test", _ -> {});
        target.recordVerification(run.id(), snapshotRepository.verify(run));
    }

    @Test
    void startsNewChangeLogAfterClose() throws Exception {
        Run first = takeSnapshot("first");
        EtcdSnapshotRepository.changeLog(repository, first).close();
        Run second = takeSnapshot("second");
        assertThat(EtcdSnapshotRepository.changeLog(repository, first).isClosed())
                .isTrue();
        assertThat(EtcdSnapshotRepository.changeLog(repository, second).isClosed())
                .isFalse();
        assertThat(SnapshotMetadata.of(takeSnapshot("third")).historyId())
                .isEqualTo(SnapshotMetadata.of(second).historyId());
    }

    @Test
    void stopsReadingChangeLogAtCorruptSegment() throws Exception {
        Run first = takeSnapshot("first");
        ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
        long start = SnapshotMetadata.of(first).revision();
        long middle = put("a", "1");
        long last;
        try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, start)) {
            recordUntil(recorder, middle);
            last = put("a", "2");
            recordUntil(recorder, last);
        }
        assertThat(changeLog.changesAfter(start, Long.MAX_VALUE).lastRevision()).isEqualTo(last);
        List<String> segmentFiles = blobStore.list("journals/").stream()
                .filter(file -> file.size() > 45) // markers are empty
                .map(BlobStore.BlobInfo::name)
                .filter(name -> name.endsWith("%016x".formatted(start)) || name.endsWith("%016x".formatted(middle)))
                .sorted()
                .toList();
        assertThat(segmentFiles).hasSize(2);

        corrupt(segmentFiles.getLast());
        assertThat(changeLog.changesAfter(start, Long.MAX_VALUE).lastRevision()).isEqualTo(middle);
        assertThat(changeLog.lastRevision())
                .as("goes on where the damaged link began")
                .contains(middle);
        try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, middle)) {
            recordUntil(recorder, last);
        }
        assertThat(changeLog.changesAfter(start, Long.MAX_VALUE).lastRevision()).isEqualTo(last);

        corrupt(segmentFiles.getFirst());
        assertThat(changeLog.changesAfter(start, Long.MAX_VALUE).lastRevision()).isEqualTo(start);
    }

    private void corrupt(String file) {
        blobStore.delete(file);
        blobStore.create(file, new byte[100]);
    }
}

package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leaders come, write at once and are killed at any moment. {@code -Ddavit.etcd.leaders=200} has more of them, {@code -Ddavit.etcd.seed} others. */
@NeedsEtcd
class LeaderFailoverTest {

    private static final String SERIES = "shop/etcd/main";
    private static final Duration FLUSH_INTERVAL = Duration.ofMillis(20);

    @TempDir
    private Path folder;

    private final Queue<EtcdException> unexpectedErrors = new ConcurrentLinkedQueue<>();

    @Test
    void recordsEachChangeOnceAcrossLeaderFailovers() throws Exception {
        long seed = Long.getLong("davit.etcd.seed", 1);
        Random random = new Random(seed);
        try (EtcdServer etcd = EtcdServer.start(folder);
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null);
                Repository repository = Repository.open(
                        new FileBlobStore(folder.resolve("copies")),
                        KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                        InstantSource.system())) {
            EtcdSnapshotRepository snapshotRepository =
                    new EtcdSnapshotRepository(repository, folder.resolve("scratch"), InstantSource.system());
            Run first = snapshotRepository.takeSnapshot(member, new RunId(SERIES, "first"), "test", action -> {});
            ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
            long start = SnapshotMetadata.of(first).revision();

            for (int leader = 0; leader < Integer.getInteger("davit.etcd.leaders", 8); leader++) {
                Thread old = startLeader(member, changeLog, start);
                Thread successor = startLeader(member, changeLog, start);
                for (int i = random.nextInt(6); i >= 0; i--) {
                    etcd.runEtcdctl(random.nextInt(4) == 0 ? "del" : "put", "key" + random.nextInt(5), "value " + i);
                }
                old.interrupt();
                successor.interrupt();
                old.join();
                successor.join();
            }
            assertThat(unexpectedErrors).isEmpty();
            Run second = snapshotRepository.takeSnapshot(member, new RunId(SERIES, "second"), "test", action -> {});
            try (ChangeRecorder last = new ChangeRecorder(
                    member, changeLog, changeLog.lastRevision().orElse(start), FLUSH_INTERVAL)) {
                while (last.writtenRevision() < SnapshotMetadata.of(second).revision()) {
                    last.poll();
                }
            }
            assertThat(snapshotRepository.verifyChanges(first, second))
                    .as("seed %d", seed)
                    .matches(Verification::passed, "has everything once");
        }
    }

    @Test
    @SuppressWarnings("try") // etcd stops early
    void flushesReceivedChangesWhenEtcdStops() throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder);
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null);
                Repository repository = Repository.open(
                        new FileBlobStore(folder.resolve("copies")),
                        KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                        InstantSource.system())) {
            ChangeLog changeLog = new ChangeLog(repository, SERIES);
            etcd.runEtcdctl("put", "last", "words");
            try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, 1, Duration.ofMinutes(1))) {
                recorder.poll(); // the watch is created
                recorder.poll();
                assertThat(changeLog.lastRevision()).isEmpty();

                etcd.close();

                assertThatThrownBy(recorder::poll).isInstanceOf(EtcdException.class);
            }
            assertThat(changeLog.lastRevision()).contains(2L);
        }
    }

    private Thread startLeader(MemberClient member, ChangeLog changeLog, long start) {
        return Thread.ofVirtual().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                try (ChangeRecorder recorder = new ChangeRecorder(
                        member, changeLog, changeLog.lastRevision().orElse(start), FLUSH_INTERVAL)) {
                    while (true) {
                        recorder.poll();
                    }
                } catch (InterruptedException e) {
                    return;
                } catch (EtcdException e) {
                    if (e.reason() != Reason.Overtaken) {
                        unexpectedErrors.add(e);
                        return;
                    }
                }
            }
        });
    }
}

package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.copy.SnapshotCopies;
import io.davit.etcd.copy.SnapshotFacts;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.Member;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.DirectoryPlace;
import io.davit.repository.crypto.Key;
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
class LeadersTest {

    private static final String SERIES = "shop/etcd/main";
    private static final Duration PAUSE = Duration.ofMillis(20);

    @TempDir
    private Path folder;

    private final Queue<EtcdException> unexpected = new ConcurrentLinkedQueue<>();

    @Test
    void noChangeIsLostOrThereTwice() throws Exception {
        long seed = Long.getLong("davit.etcd.seed", 1);
        Random random = new Random(seed);
        try (EtcdServer etcd = EtcdServer.start(folder);
                Member member = Member.at(etcd.url(), null);
                Repository repository = Repository.open(
                        new DirectoryPlace(folder.resolve("copies")), Key.of(Key.random()), InstantSource.system())) {
            SnapshotCopies copies = new SnapshotCopies(repository, folder.resolve("scratch"), InstantSource.system());
            Run first = copies.take(member, new RunId(SERIES, "first"), "test", doing -> {});
            Chain chain = SnapshotCopies.chain(repository, first);
            long start = SnapshotFacts.of(first).revision();

            for (int leader = 0; leader < Integer.getInteger("davit.etcd.leaders", 8); leader++) {
                Thread old = lead(member, chain, start);
                Thread successor = lead(member, chain, start);
                for (int i = random.nextInt(6); i >= 0; i--) {
                    etcd.run(random.nextInt(4) == 0 ? "del" : "put", "key" + random.nextInt(5), "value " + i);
                }
                old.interrupt();
                successor.interrupt();
                old.join();
                successor.join();
            }
            assertThat(unexpected).isEmpty();
            Run second = copies.take(member, new RunId(SERIES, "second"), "test", doing -> {});
            try (ChangeRecorder last =
                    new ChangeRecorder(member, chain, chain.end().orElse(start), PAUSE)) {
                while (last.written() < SnapshotFacts.of(second).revision()) {
                    last.goOn();
                }
            }
            assertThat(copies.proveChanges(first, second))
                    .as("seed %d", seed)
                    .matches(Verification::passed, "has everything once");
        }
    }

    @Test
    @SuppressWarnings("try") // etcd stops early
    void writesWhatItHasReceivedWhenEtcdStops() throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder);
                Member member = Member.at(etcd.url(), null);
                Repository repository = Repository.open(
                        new DirectoryPlace(folder.resolve("copies")), Key.of(Key.random()), InstantSource.system())) {
            Chain chain = new Chain(repository, SERIES);
            etcd.run("put", "last", "words");
            try (ChangeRecorder recorder = new ChangeRecorder(member, chain, 1, Duration.ofMinutes(1))) {
                recorder.goOn(); // the watch is created
                recorder.goOn();
                assertThat(chain.end()).isEmpty();

                etcd.close();

                assertThatThrownBy(recorder::goOn).isInstanceOf(EtcdException.class);
            }
            assertThat(chain.end()).contains(2L);
        }
    }

    private Thread lead(Member member, Chain chain, long start) {
        return Thread.ofVirtual().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                try (ChangeRecorder recorder =
                        new ChangeRecorder(member, chain, chain.end().orElse(start), PAUSE)) {
                    while (true) {
                        recorder.goOn();
                    }
                } catch (InterruptedException e) {
                    return;
                } catch (EtcdException e) {
                    if (e.reason() != Reason.Overtaken) {
                        unexpected.add(e);
                        return;
                    }
                }
            }
        });
    }
}

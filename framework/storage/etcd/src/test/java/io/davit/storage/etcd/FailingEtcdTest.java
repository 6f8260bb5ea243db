package io.davit.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.port.TcpProxy;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** etcd failures, as clients observe them. */
@NeedsEtcd
@Timeout(180)
class FailingEtcdTest {

    @TempDir
    Path tempDir;

    @Test
    void failsFastWhenEtcdIsUnreachable() throws IOException {
        try (Socket silent = new Socket()) { // Reserves the port without listening.
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String url = "http://127.0.0.1:" + silent.getLocalPort();
            assertThatThrownBy(() -> EtcdStore.open(EtcdOptions.at(URI.create(url))))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining(url)
                    .hasMessageContaining("refused");
        }
    }

    @Test
    void reportsUnknownOutcomeForTimedOutWrite() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            etcd.suspend();
            assertThatThrownBy(() -> store.compareAndSet("/registry/a", 0, new byte[1]))
                    .isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(() -> store.get("/registry/a")).isInstanceOf(UnavailableException.class);
            etcd.resume();
            assertThat(store.get("/registry/b")).isEmpty();
        }
    }

    @Test
    void leavesALearnerForTheNextEndpoint() {
        try (LocalEtcd voter = LocalEtcd.start(tempDir.resolve("voter"));
                LocalEtcd learner = voter.startLearner(tempDir.resolve("learner"));
                EtcdStore store = EtcdStore.open(EtcdOptions.at(learner.url(), voter.url()));
                RawEtcdClient writer = new RawEtcdClient(learner.url(), voter.url())) {
            RecordingWatchListener watch = new RecordingWatchListener();
            store.watch("", store.revision(), watch);

            writer.put("/registry/a", "the first call of this client");

            assertThat(store.compareAndSet("/registry/b", 0, new byte[1])).isInstanceOf(Outcome.Committed.class);
            assertThat(watch.awaitChanges(2)).hasSize(2);
        }
    }

    @Test
    void failsWhenMissedRevisionsAreCompacted() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                RawEtcdClient otherClient = new RawEtcdClient(etcd.url());
                TcpProxy relay = TcpProxy.start(etcd.url().getPort());
                EtcdStore store = EtcdStore.open(EtcdOptions.at(relay.url("http")))) {
            CompletableFuture<StoreException> lost = new CompletableFuture<>();
            store.whenLost(lost::complete);
            RecordingWatchListener watch = new RecordingWatchListener();
            store.watch("", store.revision(), watch);
            otherClient.put("/registry/a", "1");
            assertThat(watch.awaitChanges(1)).hasSize(1);

            relay.blockTraffic();
            otherClient.put("/registry/a", "2");
            otherClient.compact(otherClient.put("/registry/a", "3"));
            relay.resetAndUnblockTraffic();

            assertThat(lost.get(60, TimeUnit.SECONDS))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("start this server again");
            assertThat(watch.failure()).isSameAs(lost.join());
            assertThat(watch.changes()).hasSize(1);
            assertThatThrownBy(() -> store.get("/registry/a")).isSameAs(lost.join());
        }
    }

    @Test
    void resumesWatchAfterDisconnects() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                RawEtcdClient otherClient = new RawEtcdClient(etcd.url());
                TcpProxy relay = TcpProxy.start(etcd.url().getPort());
                EtcdStore store = EtcdStore.open(EtcdOptions.at(relay.url("http")))) {
            RecordingWatchListener watch = new RecordingWatchListener();
            store.watch("", store.revision(), watch);
            List<Long> written = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                relay.blockTraffic();
                written.add(otherClient.put("/registry/a", "missed"));
                relay.resetAndUnblockTraffic();
                assertThat(watch.awaitChanges(written.size()))
                        .extracting(Change::revision)
                        .isEqualTo(written);
            }
        }
    }

    @Test
    void allowsReadsAndDeletesWhenEtcdQuotaIsExceeded() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"), "--quota-backend-bytes=3000000");
                EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            store.compareAndSet("/registry/" + i, 0, new byte[100_000]);
                        }
                    })
                    .isInstanceOf(StoreException.class)
                    .isInstanceOfSatisfying(
                            UnknownOutcomeException.class,
                            e -> assertThat(e.isTimeout()).isFalse())
                    .hasMessageContaining("etcd is full");
            Entry first = store.get("/registry/0").orElseThrow();
            assertThat(store.compareAndSet(first.key(), first.modRevision(), null))
                    .isInstanceOf(Outcome.Committed.class);
        }
    }

    @Test
    void losesNoWritesWhenMembersCrashOrHang() throws Exception {
        List<LocalEtcd> cluster = LocalEtcd.startCluster(3, tempDir);
        URI[] urls = cluster.stream().map(LocalEtcd::url).toArray(URI[]::new);
        try (EtcdStore one = EtcdStore.open(EtcdOptions.at(urls));
                EtcdStore other = EtcdStore.open(EtcdOptions.at(urls[2], urls[1], urls[0]))) {
            long start = one.revision();
            try (RandomWorkload workload = new RandomWorkload(one, other)) {
                for (LocalEtcd member : cluster) {
                    workload.awaitMoreWrites();
                    member.kill();
                    workload.awaitMoreWrites();
                    member.start();
                    member.awaitReady();
                }
                for (LocalEtcd member : cluster) {
                    workload.awaitMoreWrites();
                    member.suspend();
                    workload.awaitMoreWrites();
                    member.resume();
                }
                List<Long> published = workload.stopAndVerify();

                RecordingWatchListener replay = new RecordingWatchListener();
                one.watch("", start, replay);
                assertThat(replay.revisions()).isEqualTo(published);
            }
        } finally {
            cluster.forEach(LocalEtcd::close);
        }
    }
}

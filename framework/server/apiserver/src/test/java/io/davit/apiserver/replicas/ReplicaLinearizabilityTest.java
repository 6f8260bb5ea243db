package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operations on three servers that share an etcd stay linearizable during failures.
 *
 * <p>{@code -Ddavit.failover=long} repeats the failures for 5 minutes.
 */
@NeedsEtcd
@Timeout(600)
class ReplicaLinearizabilityTest {

    private static final Duration TEST_DURATION =
            "long".equals(System.getProperty("davit.failover")) ? Duration.ofMinutes(5) : Duration.ZERO;
    private static final int SERVER_COUNT = 3;
    private static final int CLIENT_COUNT = 6;

    /** The writes before the first fault. */
    private static final int INITIAL_WRITES = 100;

    /** The writes between two faults. */
    private static final int WRITES_BETWEEN_FAULTS = 20;

    /** Longer than the duration of a server's Lease. */
    private static final Duration FREEZE_DURATION = Duration.ofSeconds(17);

    @TempDir
    Path tempDir;

    @Test
    void requestsAreLinearizableUnderFailures() throws Exception {
        List<LocalEtcd> members = LocalEtcd.startCluster(3, tempDir);
        try {
            assertLinearizable(members, (servers, store, clients) -> {
                long end = System.nanoTime() + TEST_DURATION.toNanos();
                do {
                    injectFaults(servers, members, store, clients);
                } while (System.nanoTime() < end);
            });
        } finally {
            members.forEach(LocalEtcd::close);
        }
    }

    @Test
    void requestsAreLinearizableWhileEtcdIsFull() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"), "--quota-backend-bytes=6000000")) {
            assertLinearizable(List.of(etcd), (servers, store, clients) -> {
                exhaustQuota(store);
                Await.atMost(Duration.ofMinutes(2))
                        .until(clients::rejectedWriteCount, rejected -> rejected >= WRITES_BETWEEN_FAULTS);
            });
        }
    }

    private interface Scenario {
        void run(ForkedServers servers, EtcdStore store, RecordingClients clients) throws InterruptedException;
    }

    private void assertLinearizable(List<LocalEtcd> members, Scenario scenario) throws Exception {
        URI[] urls = members.stream().map(LocalEtcd::url).toArray(URI[]::new);
        Queue<String> problems = new ConcurrentLinkedQueue<>();
        try (EtcdStore store = EtcdStore.open(EtcdOptions.at(urls));
                ForkedServers servers = new ForkedServers(SERVER_COUNT, tempDir, urls);
                RecordedHistory history = new RecordedHistory(store, "/registry/configmaps/default/");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            RecordingClients clients = new RecordingClients(servers);
            PagingClient pagingClient = new PagingClient(servers, history, problems::add);
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < CLIENT_COUNT; i++) {
                int number = i;
                running.add(threads.submit(() -> {
                    clients.run(number);
                    return null;
                }));
            }
            running.add(threads.submit(() -> {
                pagingClient.run();
                return null;
            }));

            clients.awaitWrites(INITIAL_WRITES);
            scenario.run(servers, store, clients);

            clients.stop();
            pagingClient.stop();
            for (Future<?> each : running) {
                each.get();
            }
            System.out.printf(
                    "histories: %d writes acknowledged, %d refused by a full etcd, %d lists in pages%n",
                    clients.acknowledgedWriteCount(), clients.rejectedWriteCount(), pagingClient.completedListCount());
            assertThat(problems).isEmpty();
            assertThat(clients.nonLinearizableKeys()).isEmpty();
        }
    }

    /** Suspends one server until its Lease has expired, and injects other faults meanwhile. */
    private static void injectFaults(
            ForkedServers servers, List<LocalEtcd> members, EtcdStore store, RecordingClients clients)
            throws InterruptedException {
        long thaw = System.nanoTime() + FREEZE_DURATION.toNanos();
        servers.freeze(2);

        clients.awaitWrites(WRITES_BETWEEN_FAULTS);
        servers.kill(0);
        compact(store);
        servers.start(0);

        LocalEtcd leader =
                members.stream().filter(LocalEtcd::isLeader).findFirst().orElseThrow();
        leader.kill();
        clients.awaitWrites(WRITES_BETWEEN_FAULTS);
        leader.start();
        leader.awaitReady();

        members.getFirst().suspend();
        clients.awaitWrites(WRITES_BETWEEN_FAULTS);
        members.getFirst().resume();
        clients.awaitWrites(WRITES_BETWEEN_FAULTS);
        compact(store);

        Thread.sleep(Math.max(0, Duration.ofNanos(thaw - System.nanoTime()).toMillis()));
        servers.thaw(2);
        clients.awaitWrites(WRITES_BETWEEN_FAULTS);
        // The server exits if etcd has compacted the revisions that it missed.
        servers.restartIfExited(2);
    }

    private static void compact(EtcdStore store) {
        store.catchUp();
        store.compact(store.revision());
    }

    private static void exhaustQuota(EtcdStore store) {
        try {
            for (int i = 0; i < 100; i++) {
                store.compareAndSet("/registry/filling/" + i, 0, new byte[100_000]);
            }
        } catch (StoreException full) {
            assertThat(full).hasMessageContaining("etcd is full");
        }
    }
}

package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.port.TcpProxy;
import io.davit.storage.Store;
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
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills and restarts three servers behind a load balancer in turn. No watch misses or repeats an event, and no
 * acknowledged write is lost.
 *
 * <p>{@code -Ddavit.failover=long} runs 64 writers and 1,000 watchers for 5 minutes.
 */
@Tag("e2e")
class FailoverTest {

    private static final boolean LONG_RUN = "long".equals(System.getProperty("davit.failover"));
    private static final int WRITER_COUNT = LONG_RUN ? 64 : 6;
    private static final int WATCHER_COUNT = LONG_RUN ? 1000 : 20;
    private static final Duration TEST_DURATION = LONG_RUN ? Duration.ofMinutes(5) : Duration.ofSeconds(12);
    private static final Duration KILL_INTERVAL = LONG_RUN ? Duration.ofSeconds(10) : Duration.ofSeconds(1);
    private static final int SERVER_COUNT = 3;

    @Test
    void deliversEveryChangeExactlyOnce() throws Exception {
        try (InProcessServers servers = new InProcessServers(SERVER_COUNT)) {
            runFailoverScenario(servers, servers.store());
        }
    }

    @Test
    @NeedsEtcd
    void deliversEveryChangeExactlyOnceWithForkedServersOnEtcd(@TempDir Path scratch) throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(scratch.resolve("etcd"));
                Store store = EtcdStore.open(EtcdOptions.at(etcd.url()));
                ServerCluster servers = new ForkedServers(SERVER_COUNT, scratch, etcd.url())) {
            runFailoverScenario(servers, store);
        }
    }

    private static List<Integer> runningPorts(ServerCluster servers) {
        return IntStream.range(0, SERVER_COUNT)
                .boxed()
                .flatMap(index -> Stream.ofNullable(servers.url(index)))
                .map(URI::getPort)
                .toList();
    }

    private static void runFailoverScenario(ServerCluster servers, Store store) throws Exception {
        Queue<String> problems = new ConcurrentLinkedQueue<>();
        try (TcpProxy balancer = TcpProxy.start(() -> runningPorts(servers));
                RecordedHistory history = new RecordedHistory(store, "/registry/configmaps/default/");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            TrafficGenerator traffic =
                    new TrafficGenerator(balancer.url("https"), servers.client(), history, problems::add);
            List<Future<?>> watchers = new ArrayList<>();
            for (int i = 0; i < WATCHER_COUNT; i++) {
                watchers.add(threads.submit(traffic::runWatcher));
            }
            List<Future<?>> writers = new ArrayList<>();
            for (int i = 0; i < WRITER_COUNT; i++) {
                String name = "of-writer-" + i;
                writers.add(threads.submit(() -> traffic.runWriter(name)));
            }

            restartRandomServers(servers);

            traffic.stopWriting();
            for (Future<?> each : writers) {
                each.get();
            }
            store.catchUp();
            traffic.stopWatching();
            for (Future<?> each : watchers) {
                each.get();
            }
            System.out.printf(
                    "failover: %d changes, %d acknowledged, %d watches begun%n",
                    history.size(), traffic.acknowledgedWriteCount(), traffic.startedWatchCount());
            assertThat(problems).isEmpty();
            assertThat(traffic.acknowledgedWriteCount()).isGreaterThan(WRITER_COUNT);
        }
    }

    private static void restartRandomServers(ServerCluster servers) throws InterruptedException {
        Random random = new Random(1);
        long end = System.nanoTime() + TEST_DURATION.toNanos();
        while (System.nanoTime() < end) {
            int one = random.nextInt(SERVER_COUNT);
            Thread.sleep(KILL_INTERVAL);
            servers.kill(one);
            Thread.sleep(500);
            servers.start(one);
        }
    }
}

package io.davit.storage.postgresql;

import io.davit.model.internal.Benchmarks;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Compares the store with the one on etcd, in alternating turns. Both sync each commit, and have a second server that watches. */
@EnabledIfSystemProperty(named = "davit.bench", matches = "true")
@Timeout(1200)
class PostgresqlBench {

    private static final int ROUNDS = 9;
    private static final int SAMPLES = 200;

    private final byte[] value = new byte[1300];

    private interface Measurement {
        double run() throws Exception;
    }

    @Test
    void compare(@TempDir Path temp) throws Exception {
        new Random(1).nextBytes(value);
        try (LocalPostgresql postgresql = LocalPostgresql.start("fsync = on");
                LocalEtcd etcd = LocalEtcd.start(temp.resolve("etcd"), "--unsafe-no-fsync=false")) {
            try (Store ours = open(postgresql, "davit");
                    Store ourReplica = open(postgresql, "davit");
                    Store theirs = EtcdStore.open(EtcdOptions.at(etcd.url()));
                    Store theirReplica = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
                for (int clients : new int[] {16, 1, 64}) {
                    print(
                            "Creates per second with " + clients + " clients, PostgreSQL and etcd",
                            () -> rate(ours, clients),
                            () -> rate(theirs, clients));
                }
                print(
                        "Milliseconds from a write to its event on another server, PostgreSQL and etcd",
                        () -> delay(ours, ourReplica),
                        () -> delay(theirs, theirReplica));
            }
            try (Store large = open(postgresql, "large");
                    Store small = open(postgresql, "small")) {
                fill(large, 100_000);
                fill(small, 10_000);
                print(
                        "Milliseconds per create with 100,000 and 10,000 objects",
                        () -> delay(large, large),
                        () -> delay(small, small));
            }
        }
    }

    private static Store open(LocalPostgresql postgresql, String schema) {
        return PostgresqlStore.open(new PostgresqlOptions(postgresql.url(), Map.of(), schema));
    }

    private double rate(Store store, int clients) throws IOException {
        return Benchmarks.measureRate(Thread.ofVirtual(), clients, Duration.ofSeconds(1), client -> create(store));
    }

    private double delay(Store writer, Store watcher) throws InterruptedException {
        BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();
        double[] delays = new double[SAMPLES];
        watcher.catchUp();
        try (Subscription watch = watcher.watch("", watcher.revision(), change -> arrivals.add(System.nanoTime()))) {
            for (int i = 0; i < SAMPLES; i++) {
                long start = System.nanoTime();
                create(writer);
                delays[i] = (arrivals.take() - start) / 1e6;
            }
        }
        return Benchmarks.median(delays);
    }

    private void fill(Store store, int objects) throws IOException {
        Benchmarks.runClients(Thread.ofVirtual(), 100, client -> {
            for (int i = 0; i < objects / 100; i++) {
                create(store);
            }
        });
    }

    private void create(Store store) {
        if (!(store.compareAndSet("/registry/bench/" + UUID.randomUUID(), 0, value) instanceof Outcome.Committed)) {
            throw new IllegalStateException("the key exists");
        }
    }

    /** The first three rounds are the warm-up. */
    private static void print(String figure, Measurement first, Measurement second) throws Exception {
        double[] firsts = new double[ROUNDS];
        double[] seconds = new double[ROUNDS];
        for (int round = -3; round < ROUNDS; round++) {
            firsts[Math.max(0, round)] = first.run();
            seconds[Math.max(0, round)] = second.run();
        }
        double one = Benchmarks.median(firsts);
        double other = Benchmarks.median(seconds);
        System.out.printf(Locale.ROOT, "%s: %.2f, %.2f, ratio %.2f%n", figure, one, other, one / other);
    }
}

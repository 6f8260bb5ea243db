package io.davit.etcdfile;

import io.davit.storage.etcd.EtcdServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Measures verifying a 1 GB snapshot and finding one object in it, compared with only reading the file. A real etcd
 * creates the snapshot once, in the given directory.
 *
 * <p>{@code java -Xmx128m -cp … io.davit.etcdfile.SnapshotBench DIRECTORY}
 */
final class SnapshotBench {

    private static final int TRANSACTION_COUNT = 820;
    private static final int KEYS_PER_TRANSACTION = 250;
    private static final int VALUE_BYTES = 5000;

    private SnapshotBench() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        Path file = directory.resolve("snapshot.db");
        if (Files.notExists(file)) {
            generateSnapshot(directory);
        }
        System.out.printf(Locale.ROOT, "%d MB%n", Files.size(file) >> 20);
        for (int round = 0; round < 3; round++) {
            long baselineNanos = measure("read", () -> read(file));
            try (EtcdDatabase snapshot = EtcdDatabase.open(file)) {
                printRatio(
                        baselineNanos,
                        measure("verify", () -> expect(snapshot.verify().isEmpty())));
                printRatio(
                        baselineNanos,
                        measure(
                                "get",
                                () -> expect(snapshot.get(key(KEYS_PER_TRANSACTION * TRANSACTION_COUNT / 2))
                                        .isPresent())));
                printRatio(
                        baselineNanos,
                        measure(
                                "list",
                                () -> expect(snapshot.list("", 0).size() == KEYS_PER_TRANSACTION * TRANSACTION_COUNT)));
            }
        }
    }

    private interface IoTask {
        void run() throws IOException;
    }

    private static long measure(String description, IoTask work) throws IOException {
        long start = System.nanoTime();
        work.run();
        long elapsed = System.nanoTime() - start;
        System.out.printf(Locale.ROOT, "%-8s %6d ms", description, elapsed / 1_000_000);
        if (description.equals("read")) {
            System.out.println();
        }
        return elapsed;
    }

    private static void printRatio(long baselineNanos, long elapsed) {
        System.out.printf(Locale.ROOT, "  %.1f times as long as to read the file%n", (double) elapsed / baselineNanos);
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw new IllegalStateException("the snapshot is not what it was made to be");
        }
    }

    private static void read(Path file) throws IOException {
        byte[] buffer = new byte[1 << 20];
        try (InputStream in = Files.newInputStream(file)) {
            while (in.read(buffer) >= 0) {
                // Discard the data.
            }
        }
    }

    private static void generateSnapshot(Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Random random = new Random(1);
        try (EtcdServer etcd = EtcdServer.start(directory, "--max-txn-ops=10000")) {
            for (int transaction = 0; transaction < TRANSACTION_COUNT; transaction++) {
                List<String> puts = new ArrayList<>();
                for (int i = 0; i < KEYS_PER_TRANSACTION; i++) {
                    String value = Long.toString(random.nextLong(Long.MAX_VALUE), 36);
                    puts.add("put " + key(transaction * KEYS_PER_TRANSACTION + i) + " "
                            + value.repeat(VALUE_BYTES / value.length()));
                }
                etcd.runTransaction(puts);
            }
            etcd.saveSnapshot("snapshot.db");
        }
    }

    private static String key(int number) {
        return "/registry/pods/namespace-" + number % 100 + "/pod-" + number;
    }
}

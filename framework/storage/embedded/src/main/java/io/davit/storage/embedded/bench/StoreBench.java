package io.davit.storage.embedded.bench;

import static io.davit.model.internal.Benchmarks.median;

import io.davit.model.internal.Benchmarks;
import io.davit.model.internal.FileTrees;
import io.davit.storage.Outcome;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the embedded store's durable creates per second against two baselines that append and sync the same records
 * on the same disk: a growing log and a preallocated one.
 *
 * <p>Measurement starts after the store has written 128 MiB, because a new store is slower. Disk speed fluctuates, so
 * the three alternate in many short rounds and the medians are reported. The ratios are more reliable than the absolute
 * rates.
 */
public final class StoreBench {

    private static final int VALUE_BYTES = 1300;
    private static final int LOG_SIZE_BYTES = 32 << 20;
    private static final int WARM_UP_BYTES = 128 << 20;

    private StoreBench() {}

    /** The writes per second of the store and of both baselines, for one number of concurrent writers. */
    public record Result(int writers, double store, double growing, double preallocated) {

        public double toGrowing() {
            return store / growing;
        }

        public double toPreallocated() {
            return store / preallocated;
        }
    }

    /** Runs the benchmark for each number of writers, and cleans up the directory afterwards. */
    public static List<Result> run(Path directory, Duration roundDuration, int rounds, int... writers)
            throws IOException {
        Files.createDirectories(directory);
        Path scratch = Files.createTempDirectory(directory, "store-bench-");
        List<Result> results = new ArrayList<>();
        try (EmbeddedStore store = EmbeddedStore.open(scratch.resolve("store"));
                BaselineLog growing = BaselineLog.growing(scratch.resolve("growing"));
                BaselineLog preallocated = BaselineLog.preallocated(scratch.resolve("preallocated"), LOG_SIZE_BYTES)) {
            AtomicInteger next = new AtomicInteger();
            Operation create = value -> create(store, "/bench/objects/default/object-" + next.incrementAndGet(), value);
            warmUp(create);
            for (int count : writers) {
                double[][] rates = new double[3][rounds];
                for (int i = 0; i < rounds; i++) {
                    rates[0][i] = measureWritesPerSecond(create, count, roundDuration);
                    rates[1][i] = measureWritesPerSecond(growing::append, count, roundDuration);
                    rates[2][i] = measureWritesPerSecond(preallocated::append, count, roundDuration);
                }
                results.add(new Result(count, median(rates[0]), median(rates[1]), median(rates[2])));
            }
        } finally {
            FileTrees.delete(scratch);
        }
        return results;
    }

    public static void print(List<Result> results, PrintWriter out) {
        out.printf("%-8s %12s %22s %26s%n", "writers", "store", "append+force", "preallocated+force");
        for (Result result : results) {
            out.printf(
                    "%-8d %10.0f/s %10.0f/s  (%.2f×) %12.0f/s  (%.2f×)%n",
                    result.writers(),
                    result.store(),
                    result.growing(),
                    result.toGrowing(),
                    result.preallocated(),
                    result.toPreallocated());
        }
    }

    @FunctionalInterface
    private interface Operation {
        void write(byte[] value) throws IOException;
    }

    private static void create(EmbeddedStore store, String key, byte[] value) {
        if (!(store.compareAndSet(key, 0, value) instanceof Outcome.Committed)) {
            throw new IllegalStateException(key + " already exists");
        }
    }

    /* The store reuses the files of its log once it has some; until then every sync also writes a file's new size. */
    private static void warmUp(Operation create) throws IOException {
        byte[] value = new byte[64 << 10];
        for (int written = 0; written < WARM_UP_BYTES; written += value.length) {
            create.write(value);
        }
        measureWritesPerSecond(create, 16, Duration.ofSeconds(1));
    }

    private static double measureWritesPerSecond(Operation operation, int writers, Duration duration)
            throws IOException {
        byte[][] values = new byte[writers][VALUE_BYTES];
        for (int i = 0; i < writers; i++) {
            new Random(i).nextBytes(values[i]);
        }
        return Benchmarks.measureRate(
                Thread.ofPlatform(), writers, duration, writer -> operation.write(values[writer]));
    }
}

package io.davit.model.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/** The load generator for blocking calls, and the statistics that the benchmarks share. */
public final class Benchmarks {

    /** The work of one of several clients, which are numbered from zero. */
    public interface ClientTask {
        void run(int client) throws IOException;
    }

    private Benchmarks() {}

    /** Runs the task once for each client, on a thread of its own, and waits for all of them. */
    public static void runClients(Thread.Builder threads, int clients, ClientTask task) throws IOException {
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService executor = Executors.newThreadPerTaskExecutor(threads.factory())) {
            for (int i = 0; i < clients; i++) {
                int client = i;
                results.add(executor.submit(() -> {
                    task.run(client);
                    return client;
                }));
            }
        }
        for (Future<?> result : results) {
            if (result.state() == Future.State.FAILED) {
                throw new IOException("a client failed: " + result.exceptionNow(), result.exceptionNow());
            }
        }
    }

    /** Repeats each client's request without pauses for the given time, and returns the total per second. */
    public static double measureRate(Thread.Builder threads, int clients, Duration time, ClientTask request)
            throws IOException {
        LongAdder completed = new LongAdder();
        long start = System.nanoTime();
        long nanos = time.toNanos();
        runClients(threads, clients, client -> {
            while (System.nanoTime() - start < nanos) {
                request.run(client);
                completed.increment();
            }
        });
        return completed.sum() * 1e9 / (System.nanoTime() - start);
    }

    /** Returns the middle value, or the greater of the two middle values. */
    public static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    public static <T> double median(List<T> rounds, ToDoubleFunction<T> metric) {
        return median(rounds.stream().mapToDouble(metric).toArray());
    }
}

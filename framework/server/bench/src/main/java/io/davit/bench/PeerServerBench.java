package io.davit.bench;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs the {@link BenchSuite} against the peer, interleaved with Davit, and deletes its objects afterward. */
final class PeerServerBench implements AutoCloseable {

    /** A million objects would keep a peer busy for an hour, half of it on cleanup. */
    private static final int MAX_OBJECTS = 50_000;

    private final StringBuilder problems = new StringBuilder();
    private final LoadTarget target;
    private final BenchSuite suite;
    private final InterleavedLoadScheduler loadScheduler;
    private final PrintStream progress;
    private final CompletableFuture<Void> completion;

    /** Starts the run. */
    PeerServerBench(
            BenchOptions.Peer peer,
            SampleObjects samples,
            BenchOptions options,
            InterleavedLoadScheduler loadScheduler,
            PrintStream progress,
            Consumer<BenchSuite> load) {
        this.loadScheduler = loadScheduler;
        this.progress = progress;
        this.target = new LoadTarget(
                peer.address(), peer.credentials(), BenchSuite.PREFILL_CLIENT_COUNT, new ProcessUsage(peer.pids()));
        PrintStream nullOutput = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        this.suite = new BenchSuite(
                target,
                samples,
                options,
                Math.min(options.objectCount(), MAX_OBJECTS),
                loadScheduler,
                nullOutput,
                () -> 0);
        this.completion = CompletableFuture.runAsync(
                () -> measure(load), Thread.ofPlatform().name("peer")::start);
    }

    private void measure(Consumer<BenchSuite> load) {
        long idle = target.usage().residentBytes();
        if (idle > 0) {
            suite.results().put(Measurement.MEMORY_IDLE, idle / 1e6);
        }
        try {
            load.accept(suite);
        } catch (RuntimeException e) {
            // The earlier results took minutes, so they are kept.
            reportProblem("the peer's measurements are incomplete: " + e.getMessage());
        } finally {
            loadScheduler.deregister();
        }
    }

    private void reportProblem(String problem) {
        progress.println(problem);
        problems.append(problem).append('\n');
    }

    /** Waits for the last step and returns the results. */
    BenchResults awaitResults() {
        completion.join();
        return suite.results();
    }

    /** Returns one line for each problem, once this run is closed. */
    String problems() {
        return problems.toString();
    }

    @Override
    public void close() {
        loadScheduler.cancel();
        try (target) {
            completion.join();
            progress.println("  cleaning up the peer");
            String left = suite.deleteCreatedObjects();
            if (!left.isEmpty()) {
                reportProblem("the peer has not yet removed " + left);
            }
        }
    }
}

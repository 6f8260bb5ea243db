package io.davit.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Loads servers in alternating time slices, so that changes in the machine's speed affect them equally. Each server
 * has its own thread, and all threads must run the same sequence of steps.
 */
final class InterleavedLoadScheduler {

    private static final Duration TIME_SLICE = Duration.ofSeconds(1);

    private final Phaser phaser;
    private final Lock exclusiveRunLock = new ReentrantLock();
    private final int serverCount;

    InterleavedLoadScheduler(int serverCount) {
        this.serverCount = serverCount;
        this.phaser = new Phaser(serverCount);
    }

    /** Waits until all servers have finished the previous round, and runs the step while the others are idle. */
    <T> T runExclusively(Supplier<T> step) {
        if (phaser.arriveAndAwaitAdvance() < 0) {
            throw new BenchException("the benchmark was canceled");
        }
        exclusiveRunLock.lock();
        try {
            return step.get();
        } finally {
            exclusiveRunLock.unlock();
        }
    }

    void run(Runnable step) {
        runExclusively(() -> {
            step.run();
            return step;
        });
    }

    /**
     * Runs a {@link ClosedLoopLoad} in short time slices. The CPU time includes what the server does between its
     * slices, such as garbage collection and JIT compilation.
     */
    LoadResult runLoad(ProcessUsage usage, int clients, Duration time, IntFunction<Mono<?>> request) {
        long count = serverCount == 1 ? 1 : Math.max(1, time.dividedBy(TIME_SLICE));
        List<LoadResult> results = new ArrayList<>();
        Duration cpuBefore = runExclusively(usage::cpuTime);
        for (int slice = 0; slice < count; slice++) {
            results.add(runExclusively(() -> ClosedLoopLoad.run(usage, clients, time.dividedBy(count), request)));
        }
        return LoadResult.sum(results, usage.cpuTime().minus(cpuBefore));
    }

    /** Lets the other servers continue without the calling thread's server. */
    void deregister() {
        phaser.arriveAndDeregister();
    }

    /** Makes all further steps fail. */
    void cancel() {
        phaser.forceTermination();
    }
}

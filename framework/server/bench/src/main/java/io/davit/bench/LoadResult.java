package io.davit.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The result of one load run against one server.
 *
 * @param count the number of successful requests
 * @param elapsed the elapsed time
 * @param cpu the CPU time of the server's processes
 * @param latencyNanos the request latencies, ascending
 */
record LoadResult(long count, Duration elapsed, Duration cpu, long[] latencyNanos) {

    LoadResult {
        latencyNanos = latencyNanos.clone();
        Arrays.sort(latencyNanos);
    }

    /** Combines consecutive runs, during which the server used the given CPU time. */
    static LoadResult sum(List<LoadResult> runs, Duration cpu) {
        long[] nanos = runs.stream()
                .flatMapToLong(run -> Arrays.stream(run.latencyNanos))
                .toArray();
        Duration time = runs.stream().map(LoadResult::elapsed).reduce(Duration.ZERO, Duration::plus);
        return new LoadResult(nanos.length, time, cpu, nanos);
    }

    double perSecond() {
        return count / seconds(elapsed);
    }

    /** Returns the requests per second of CPU time, or 0 if the CPU time is unknown. */
    double perCpuSecond() {
        return cpu.isZero() ? 0 : count / seconds(cpu);
    }

    /** Returns a latency percentile in milliseconds. */
    double percentile(double share) {
        if (latencyNanos.length == 0) {
            return 0;
        }
        int index = (int) Math.ceil(share * latencyNanos.length) - 1;
        return latencyNanos[Math.max(0, index)] / 1e6;
    }

    private static double seconds(Duration duration) {
        return Math.max(1, duration.toNanos()) / 1e9;
    }
}

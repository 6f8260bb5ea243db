package io.davit.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The result of one load run against one server.
 *
 * @param requestCount the number of successful requests
 * @param elapsed the elapsed time
 * @param cpuTime the CPU time of the server's processes
 * @param latencyNanos the request latencies, ascending
 */
record LoadResult(long requestCount, Duration elapsed, Duration cpuTime, long[] latencyNanos) {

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

    double requestsPerSecond() {
        return requestCount / toSeconds(elapsed);
    }

    /** Returns the requests per second of CPU time, or 0 if the CPU time is unknown. */
    double requestsPerCpuSecond() {
        return cpuTime.isZero() ? 0 : requestCount / toSeconds(cpuTime);
    }

    /** Returns a latency percentile in milliseconds. */
    double percentileMillis(double quantile) {
        if (latencyNanos.length == 0) {
            return 0;
        }
        int index = (int) Math.ceil(quantile * latencyNanos.length) - 1;
        return latencyNanos[Math.max(0, index)] / 1e6;
    }

    private static double toSeconds(Duration duration) {
        return Math.max(1, duration.toNanos()) / 1e9;
    }
}

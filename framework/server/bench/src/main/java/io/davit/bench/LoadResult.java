package io.davit.bench;

import java.time.Duration;
import java.util.Arrays;

/**
 * The result of one load run against one server.
 *
 * @param count the number of successful requests
 * @param time the elapsed time
 * @param cpu the CPU time of the server's processes
 * @param nanos the request latencies, ascending
 */
record LoadResult(long count, Duration time, Duration cpu, long[] nanos) {

    LoadResult {
        nanos = nanos.clone();
        Arrays.sort(nanos);
    }

    double perSecond() {
        return count / seconds(time);
    }

    /** Returns the requests per second of CPU time, or 0 if the CPU time is unknown. */
    double perCpuSecond() {
        return cpu.isZero() ? 0 : count / seconds(cpu);
    }

    /** Returns a latency percentile in milliseconds. */
    double percentile(double share) {
        if (nanos.length == 0) {
            return 0;
        }
        int index = (int) Math.ceil(share * nanos.length) - 1;
        return nanos[Math.max(0, index)] / 1e6;
    }

    private static double seconds(Duration duration) {
        return Math.max(1, duration.toNanos()) / 1e9;
    }
}

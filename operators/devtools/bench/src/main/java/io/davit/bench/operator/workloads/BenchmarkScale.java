package io.davit.bench.operator.workloads;

import java.time.Duration;

/**
 * The size of the benchmark.
 *
 * @param nodeCount the number of simulated nodes
 * @param podCount the number of individually created pods
 * @param replicas the replicas of one large Deployment, in addition to those pods
 * @param idlePeriod how long idle CPU usage is measured
 */
public record BenchmarkScale(int nodeCount, int podCount, int replicas, Duration idlePeriod) {

    public static final BenchmarkScale FULL = new BenchmarkScale(1_000, 5_000, 5_000, Duration.ofSeconds(20));

    /** Takes a few seconds. */
    public static final BenchmarkScale SHORT = new BenchmarkScale(20, 100, 50, Duration.ofSeconds(1));
}

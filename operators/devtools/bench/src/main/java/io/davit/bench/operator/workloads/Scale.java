package io.davit.bench.operator.workloads;

import java.time.Duration;

/**
 * The size of the benchmark.
 *
 * @param nodes the number of simulated nodes
 * @param pods the number of individually created pods
 * @param replicas the replicas of one large Deployment, in addition to those pods
 * @param idlePeriod how long idle CPU usage is measured
 */
public record Scale(int nodes, int pods, int replicas, Duration idlePeriod) {

    public static final Scale FULL = new Scale(1_000, 5_000, 5_000, Duration.ofSeconds(20));

    /** Takes a few seconds. */
    public static final Scale SHORT = new Scale(20, 100, 50, Duration.ofSeconds(1));
}

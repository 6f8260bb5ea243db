package io.davit.bench.operator.workloads;

import java.time.Duration;

/**
 * How much is measured.
 *
 * @param nodes simulated ones
 * @param pods created one by one
 * @param replicas of one large Deployment, beside these pods
 * @param idle how long the server is watched while nothing happens
 */
public record Scale(int nodes, int pods, int replicas, Duration idle) {

    public static final Scale FULL = new Scale(1_000, 5_000, 5_000, Duration.ofSeconds(20));

    /** Takes a few seconds. */
    public static final Scale BRIEF = new Scale(20, 100, 50, Duration.ofSeconds(1));
}

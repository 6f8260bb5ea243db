package io.davit.bench.operator.scheduling;

import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.decision.SchedulingDryRun;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Benchmarks scheduler throughput on half-full clusters. */
public final class SchedulingBench {

    private static final List<Integer> CLUSTER_SIZES = List.of(100, 1_000, 5_000);
    private static final long SEED = 1;

    private SchedulingBench() {}

    /**
     * Measures each pod workload at each cluster size.
     *
     * @param roundDuration the duration of one measurement, which is preceded by a warm-up of the same length
     * @param progress receives a line for each cluster
     * @return the results as a table
     */
    public static String run(Duration roundDuration, PrintStream progress) {
        List<String> header = new ArrayList<>();
        CLUSTER_SIZES.forEach(nodes -> header.add(String.format(Locale.ROOT, "%,d nodes", nodes)));
        header.add("last to first");
        StringBuilder table = new StringBuilder(formatRow("pods scheduled, per s", header));
        double[][] results = new double[PodProfile.values().length][CLUSTER_SIZES.size()];
        for (int size = 0; size < CLUSTER_SIZES.size(); size++) {
            int nodes = CLUSTER_SIZES.get(size);
            progress.println("  " + nodes + " nodes");
            for (PodProfile pods : PodProfile.values()) {
                SchedulingDryRun cluster =
                        ClusterFixtures.createHalfFullCluster(SchedulerConfiguration.defaults("bench"), nodes, SEED);
                measureThroughput(cluster, pods, roundDuration);
                results[pods.ordinal()][size] = measureThroughput(cluster, pods, roundDuration);
            }
        }
        for (PodProfile pods : PodProfile.values()) {
            double[] row = results[pods.ordinal()];
            List<String> cells = new ArrayList<>();
            Arrays.stream(row).forEach(value -> cells.add(String.format(Locale.ROOT, "%,.0f", value)));
            cells.add(String.format(Locale.ROOT, "%.2f×", row[row.length - 1] / row[0]));
            table.append(formatRow(pods.title(), cells));
        }
        return table.toString();
    }

    private static String formatRow(String title, List<String> results) {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "%-38s", title));
        results.forEach(value -> line.append(String.format(Locale.ROOT, " %14s", value)));
        return line.append(System.lineSeparator()).toString();
    }

    /** Returns the pods scheduled per second. Each pod is removed again, so utilization stays constant. */
    private static double measureThroughput(SchedulingDryRun cluster, PodProfile pods, Duration roundDuration) {
        long startTime = System.nanoTime();
        int placed = 0;
        do {
            Pod pod = pods.createPod(placed);
            if (cluster.schedule(pod).isEmpty()) {
                throw new IllegalStateException(
                        "no node has capacity for " + pod.getMetadata().getName());
            }
            cluster.removePod(pod);
            placed++;
        } while (System.nanoTime() - startTime < roundDuration.toNanos());
        return placed * 1e9 / (System.nanoTime() - startTime);
    }
}

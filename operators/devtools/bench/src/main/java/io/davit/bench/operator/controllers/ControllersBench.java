package io.davit.bench.operator.controllers;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;

/** Benchmarks mass deletion by a running server's controllers, and its effect on another client's latency. */
public final class ControllersBench {

    private static final int WARM_UP_OBJECT_COUNT = 300;
    private static final long BASELINE_DURATION_MILLIS = 2_000;

    private ControllersBench() {}

    /**
     * Runs the benchmark against an API server.
     *
     * @param kubeconfig an administrator's kubeconfig
     * @param dependents the number of objects garbage collected with one owner
     * @param objects the number of objects in the deleted namespace
     * @param progress receives a line for each step
     * @return the results as a table
     */
    public static String run(Path kubeconfig, int dependents, int objects, PrintStream progress) throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            progress.println("  warming up controllers");
            new GarbageCollectionScenario(client, "warm-dependents", WARM_UP_OBJECT_COUNT)
                    .measureOwnerDeletionSeconds();
            new NamespaceDeletionScenario(client, "warm-crowd", WARM_UP_OBJECT_COUNT).measureDeletionSeconds();
            try (LatencyProbe latencyProbe = new LatencyProbe(client)) {
                GarbageCollectionScenario owned = new GarbageCollectionScenario(client, "dependents", dependents);
                NamespaceDeletionScenario scenario = new NamespaceDeletionScenario(client, "crowd", objects);
                Thread.sleep(BASELINE_DURATION_MILLIS / 2); // discards the JIT warm-up
                latencyProbe.drainLatency();
                Thread.sleep(BASELINE_DURATION_MILLIS);
                Latency baseline = latencyProbe.drainLatency();
                progress.println("  deleting an owner with " + dependents + " dependents");
                double collected = owned.measureOwnerDeletionSeconds();
                Latency whileCollecting = latencyProbe.drainLatency();
                progress.println("  deleting a namespace with " + objects + " objects");
                double emptied = scenario.measureDeletionSeconds();
                Latency whileEmptying = latencyProbe.drainLatency();
                return String.format(Locale.ROOT, "%-45s %8s %8s %7s%n", "", "davit", "limits*", "ratio")
                        + formatRow(
                                dependents + " dependents garbage collected, s",
                                collected,
                                UpstreamLowerBounds.garbageCollectionSeconds(dependents))
                        + formatRow(
                                "namespace with " + objects + " objects deleted, s",
                                emptied,
                                UpstreamLowerBounds.namespaceDeletionSeconds(
                                        objects / NamespaceDeletionScenario.KIND_COUNT))
                        + String.format(
                                Locale.ROOT, "%n%-45s %8s %8s%n", "GET and PUT by another client, ms", "median", "99 %")
                        + formatRow("alone", baseline)
                        + formatRow("during garbage collection", whileCollecting)
                        + formatRow("during namespace deletion", whileEmptying)
                        + "* lower bound for kube-controller-manager, from its rate limits and delays\n";
            }
        }
    }

    private static String formatRow(String title, double seconds, double limit) {
        return String.format(Locale.ROOT, "%-45s %,8.1f %,8.1f %6.1f×%n", title, seconds, limit, limit / seconds);
    }

    private static String formatRow(String title, Latency latency) {
        return String.format(Locale.ROOT, "%-45s %,8.1f %,8.1f%n", title, latency.medianMillis(), latency.p99Millis());
    }
}

package io.davit.bench.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Reconciles the same resources with an annotated operator and with a plain java-operator-sdk reconciler. */
public final class OperatorBench {

    /** The number of resources reconciled for JIT warm-up before measuring. */
    private static final int WARM_UP_RESOURCES = 300;

    /** With fewer objects, their heap usage is lost in the noise. */
    private static final int MIN_RESOURCES_FOR_HEAP_MEASUREMENT = 5_000;

    /** The comparison with a target edits one in this many resources, because it does so in many rounds. */
    private static final int TARGET_SAMPLE = 20;

    private OperatorBench() {}

    /**
     * Benchmarks both operators against one API server.
     *
     * @param kubeconfig an administrator's kubeconfig
     * @param resources the number of resources to reconcile
     * @param progress receives a line for each step
     * @return the results as a table
     */
    public static String run(Path kubeconfig, int resources, PrintStream progress) throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        installCrd(config);
        for (BenchmarkedOperator each : BenchmarkedOperator.values()) {
            progress.println("  warming up " + displayName(each));
            new BenchmarkRound(config, "warm-" + displayName(each), WARM_UP_RESOURCES).run(each);
        }
        progress.println("  " + displayName(BenchmarkedOperator.PLAIN));
        Result plain = new BenchmarkRound(config, displayName(BenchmarkedOperator.PLAIN), resources)
                .run(BenchmarkedOperator.PLAIN);
        progress.println("  " + displayName(BenchmarkedOperator.ANNOTATED));
        Result annotated = new BenchmarkRound(config, displayName(BenchmarkedOperator.ANNOTATED), resources)
                .run(BenchmarkedOperator.ANNOTATED);
        progress.println("  a target");
        TargetComparison.Costs costs = new TargetComparison(config, resources / TARGET_SAMPLE).run();
        return String.format(Locale.ROOT, "%-38s %10s %18s %7s%n", "", "annotated", "java-operator-sdk", "ratio")
                + formatRow(
                        resources + " resources reconciled, per s",
                        annotated.reconcilesPerSecond(),
                        plain.reconcilesPerSecond())
                + formatRow(
                        "change propagation to the dependent, ms",
                        annotated.medianLatencyMillis(),
                        plain.medianLatencyMillis())
                + (resources < MIN_RESOURCES_FOR_HEAP_MEASUREMENT
                        ? ""
                        : formatRow(
                                "live heap per watched object, bytes",
                                annotated.bytesPerObject(),
                                plain.bytesPerObject()))
                + String.format(Locale.ROOT, "%n%-38s %10s %18s %7s%n", "", "in a target", "at home", "ratio")
                + formatRow("CPU time of a change, µs", costs.inTarget(), costs.atHome());
    }

    private static String formatRow(String title, double annotatedValue, double plainValue) {
        return String.format(
                Locale.ROOT,
                "%-38s %,10.1f %,18.1f %6.2f×%n",
                title,
                annotatedValue,
                plainValue,
                annotatedValue / plainValue);
    }

    private static String displayName(BenchmarkedOperator operator) {
        return operator.name().toLowerCase(Locale.ROOT);
    }

    private static void installCrd(Config config) {
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            HasMetadata crd = client.load(OperatorBench.class.getResourceAsStream("parcels.yaml"))
                    .create()
                    .getFirst();
            client.resource(crd).waitUntilCondition(OperatorBench::isEstablished, 1, TimeUnit.MINUTES);
        }
    }

    private static boolean isEstablished(HasMetadata crd) {
        return crd instanceof CustomResourceDefinition existing
                && existing.getStatus() != null
                && existing.getStatus().getConditions() != null
                && existing.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }
}

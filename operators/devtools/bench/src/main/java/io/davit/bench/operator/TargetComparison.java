package io.davit.bench.operator;

import io.davit.model.internal.Benchmarks;
import io.davit.operator.Desired;
import io.davit.operator.HomeCluster;
import io.davit.operator.Operator;
import io.davit.operator.TargetCluster;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a change whose dependent is in a target, and of one at home. One API server plays both clusters.
 * The sides take turns, and the cost of the edits themselves is measured without an operator and subtracted.
 */
final class TargetComparison {

    /** The median CPU time of one change, in microseconds. */
    record Costs(double inTarget, double atHome) {}

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String HOME = "at-home";
    private static final String PLACED = "placed";
    private static final String UNMANAGED = "unmanaged";
    private static final String PREFIX = "target-";

    private static final int ROUNDS = 11;
    private static final int WARM_UP_ROUNDS = 7;

    private final Config config;
    private final int resources;

    TargetComparison(Config config, int resources) {
        this.config = config;
        this.resources = resources;
    }

    /** {@link Parcels}, with its dependents in a target. */
    @Operator
    static final class PlacedParcels {

        @TargetCluster
        String depot(Parcel parcel) {
            return "depot";
        }

        @Desired(in = "depot")
        ConfigMap label(Parcel parcel) {
            return new Parcels().label(parcel);
        }
    }

    Costs run() throws InterruptedException {
        Target target = new Target(
                new Location.InTarget("depot", "bench", Set.of(PREFIX + PLACED), PREFIX), this::newClient, () -> "");
        try (KubernetesClient client = newClient()) {
            Stream.of(HOME, PLACED, UNMANAGED, PREFIX + PLACED)
                    .forEach(name -> client.resource(new NamespaceBuilder()
                                    .withNewMetadata()
                                    .withName(name)
                                    .endMetadata()
                                    .build())
                            .create());
            try (OperatorCluster home =
                            BenchmarkedOperator.startAnnotated(config, HOME, new Parcels(), ObjectSettings.NONE);
                    OperatorCluster placed = BenchmarkedOperator.startAnnotated(
                            config,
                            PLACED,
                            new PlacedParcels(),
                            new ObjectSettings(HomeCluster.DEFAULT, () -> List.of(target), null))) {
                double[] inTarget = new double[ROUNDS];
                double[] atHome = new double[ROUNDS];
                for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                    double edits = editAll(client, UNMANAGED, round, () -> true);
                    inTarget[Math.max(0, round)] = editAll(client, PLACED, round, () -> hasReconciled(placed)) - edits;
                    atHome[Math.max(0, round)] = editAll(client, HOME, round, () -> hasReconciled(home)) - edits;
                }
                return new Costs(Benchmarks.median(inTarget), Benchmarks.median(atHome));
            }
        }
    }

    private KubernetesClient newClient() {
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static boolean hasReconciled(OperatorCluster cluster) {
        return cluster.isIdle()
                && cluster.operators().getFirst().resources().all().stream()
                        .allMatch(each -> ((Parcel) each).isReady());
    }

    /** Returns the CPU time of this process for each edit, in microseconds. */
    private double editAll(KubernetesClient client, String namespace, int round, BooleanSupplier done)
            throws InterruptedException {
        Duration before = cpuTime();
        IntStream.range(0, resources).parallel().forEach(number -> {
            Parcel parcel = new Parcel();
            parcel.getMetadata().setName("parcel-" + number);
            parcel.setSpec(new Parcel.Spec("change " + round));
            client.resource(parcel).inNamespace(namespace).serverSideApply();
        });
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        do {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the changes in the namespace " + namespace + " were not reconciled");
            }
            Thread.sleep(50);
        } while (!done.getAsBoolean());
        return cpuTime().minus(before).toNanos() / 1e3 / resources;
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}

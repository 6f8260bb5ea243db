package io.davit.bench.operator.workloads;

import io.davit.bench.ServerProcess;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Benchmarks running pods on a server with controllers and simulated nodes. */
public final class WorkloadsBench {

    private static final String NAMESPACE = "default";
    private static final int TIMEOUT_MINUTES = 5;
    private static final int WARM_UP_POD_COUNT = 200;
    private static final int SAMPLE_COUNT = 5;

    /** Per-pod code is fully JIT-compiled only after about 20,000 pods. */
    private static final int ROUND_COUNT = 3;

    /** With fewer pods, their heap usage is lost in the noise. */
    private static final int MIN_PODS_FOR_HEAP_MEASUREMENT = 5_000;

    private final KubernetesClient client;
    private final ServerProcess server;
    private final BenchmarkScale scale;
    private final StringBuilder table = new StringBuilder();

    private WorkloadsBench(KubernetesClient client, ServerProcess server, BenchmarkScale scale) {
        this.client = client;
        this.server = server;
        this.scale = scale;
    }

    /**
     * Runs the benchmark against one server.
     *
     * @param kubeconfig an administrator's kubeconfig
     * @param server a server started with the number of nodes in {@code scale}
     * @param progress receives a line for each step
     * @return the results as a table
     */
    public static String run(Path kubeconfig, ServerProcess server, BenchmarkScale scale, PrintStream progress)
            throws InterruptedException {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setRequestTimeout((int) TimeUnit.MINUTES.toMillis(1)); // a busy machine is slow, not broken
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            return new WorkloadsBench(client, server, scale).run(progress);
        }
    }

    private String run(PrintStream progress) throws InterruptedException {
        progress.println("  registering %d nodes".formatted(scale.nodeCount()));
        awaitNodes();
        PodCreator pods = PodCreator.forNamespace(NAMESPACE, client.getConfiguration());
        int few = Math.min(WARM_UP_POD_COUNT, scale.podCount());
        pods.measureReadyRate("warm", few);
        long empty = shouldMeasureHeap() ? server.measureLiveHeapBytes() : 0;
        progress.println("  %d pods".formatted(scale.podCount()));
        double ready = pods.measureReadyRate("pod", scale.podCount());
        addRow("pods created and ready, per s, cold", ready, "during JIT warm-up");
        double one = medianTimeToAvailable();
        addRow("a Deployment of 1 replica is available, s", one, "");
        progress.println("  a Deployment of %d".formatted(scale.replicas()));
        double many = measureTimeToAvailable("many", scale.replicas());
        addRow(
                "a Deployment of %,d is available, s".formatted(scale.replicas()),
                many,
                "%.2f× as fast as pods one by one".formatted(scale.replicas() / many / ready));
        progress.println("  idle");
        int all = scale.podCount() + scale.replicas();
        Thread.sleep(scale.idlePeriod().dividedBy(2)); // lets pending work finish
        addRow("CPU time while idle with %,d pods, %%".formatted(all), 100 * measureIdleCpu(), "");
        if (shouldMeasureHeap()) {
            addRow(
                    "live heap per pod, KB",
                    (server.measureLiveHeapBytes() - empty) / 1024.0 / all,
                    "including Events and recent history");
        }
        progress.println("  %d more pods".formatted((2 * ROUND_COUNT + 1) * scale.podCount()));
        pods.measureReadyRate("more", ROUND_COUNT * scale.podCount());
        Duration before = server.cpuTime();
        double later = pods.measureReadyRate("later", ROUND_COUNT * scale.podCount());
        double cost = server.cpuTime().minus(before).toNanos() / 1e6 / (ROUND_COUNT * scale.podCount());
        double bare = pods.measureCreateRate("bare", scale.podCount());
        addRow("pods created and ready, per s, warm", later, "%.2f× the create-only rate".formatted(later / bare));
        addRow("server CPU time per pod, ms", cost, "");
        return table.toString();
    }

    private boolean shouldMeasureHeap() {
        return scale.podCount() >= MIN_PODS_FOR_HEAP_MEASUREMENT;
    }

    private void addRow(String title, double value, String remark) {
        table.append(String.format(Locale.ROOT, "%-48s %,10.2f  %s", title, value, remark)
                        .stripTrailing())
                .append(System.lineSeparator());
    }

    private void awaitNodes() throws InterruptedException {
        client.resources(ServiceAccount.class)
                .inNamespace(NAMESPACE)
                .withName("default")
                .waitUntilCondition(Objects::nonNull, TIMEOUT_MINUTES, TimeUnit.MINUTES);
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
        while (client.nodes().list().getItems().size() < scale.nodeCount()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("the nodes have not registered");
            }
            Thread.sleep(200);
        }
    }

    private double medianTimeToAvailable() {
        return IntStream.range(0, SAMPLE_COUNT)
                .mapToDouble(i -> measureTimeToAvailable("one-" + i, 1))
                .sorted()
                .toArray()[SAMPLE_COUNT / 2];
    }

    /** Creates a Deployment and returns the seconds until all replicas are available. */
    private double measureTimeToAvailable(String name, int replicas) {
        Map<String, String> labels = Map.of("app", name);
        Deployment deployment = new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .withMatchLabels(labels)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withSpec(PodCreator.podSpec())
                .endTemplate()
                .endSpec()
                .build();
        long startTime = System.nanoTime();
        client.resource(deployment).create();
        client.resource(deployment)
                .waitUntilCondition(
                        found -> found != null
                                && found.getStatus() != null
                                && Objects.equals(found.getStatus().getAvailableReplicas(), replicas),
                        TIMEOUT_MINUTES,
                        TimeUnit.MINUTES);
        return (System.nanoTime() - startTime) / 1e9;
    }

    /** Returns the fraction of one CPU core that the idle server uses. */
    private double measureIdleCpu() throws InterruptedException {
        Duration before = server.cpuTime();
        long startTime = System.nanoTime();
        Thread.sleep(scale.idlePeriod());
        return server.cpuTime().minus(before).toNanos() / (double) (System.nanoTime() - startTime);
    }
}

package io.davit.app.bench;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.jvm.JvmCommandLine;
import io.davit.app.jvm.WarmStart;
import io.davit.app.up.flags.EtcdClientFlags;
import io.davit.bench.AdmissionBench;
import io.davit.bench.BaselineServer;
import io.davit.bench.Bench;
import io.davit.bench.BenchOptions;
import io.davit.bench.SecurityBench;
import io.davit.bench.ServerProcess;
import io.davit.bench.operator.OperatorBench;
import io.davit.bench.operator.autoscaling.AutoscalingBench;
import io.davit.bench.operator.controllers.ControllersBench;
import io.davit.bench.operator.scheduling.SchedulingBench;
import io.davit.bench.operator.webhooks.WebhookBench;
import io.davit.bench.operator.workloads.BenchmarkScale;
import io.davit.bench.operator.workloads.WorkloadsBench;
import io.davit.storage.embedded.bench.StoreBench;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit bench}: the whole-system benchmark. */
@Command(
        name = "bench",
        description =
                "Benchmarks a private Davit server, with TLS and authentication, against two baselines: a raw server and a bare log.",
        footer = {"", "Uses only loopback and a temporary directory. Takes 10 minutes, or 2 with --short."},
        mixinStandardHelpOptions = true)
public final class BenchCommand implements Callable<Integer> {

    /** The launcher enables huge pages from this node count upwards, and so does the benchmark. */
    private static final int HUGE_PAGES_MIN_NODES = 100;

    private static final int DEFAULT_OBJECT_COUNT = 50_000;
    private static final int SHORT_RUN_OBJECT_COUNT = 3_000;

    /** Three times an object's size, to leave headroom for garbage collection. */
    private static final long HEAP_BYTES_PER_OBJECT = 5_000;

    private static final int DEFAULT_WATCHER_COUNT = 1_000;
    private static final int SHORT_RUN_WATCHER_COUNT = 100;

    /** The store and the baseline logs are measured in alternating rounds of this length. */
    private static final Duration ROUND_DURATION = Duration.ofMillis(250);

    /** The duration of a measurement that has a single round. */
    private static final Duration SINGLE_ROUND_DURATION = Duration.ofSeconds(2);

    private static final int ROUND_COUNT = 30;
    private static final int SHORT_RUN_ROUND_COUNT = 4;

    /** The number of custom resources that operators reconcile. */
    private static final int CUSTOM_RESOURCE_COUNT = 10_000;

    private static final int SHORT_RUN_CUSTOM_RESOURCE_COUNT = 1_000;

    /** The number of dependents that are garbage collected with their owner. */
    private static final int GC_DEPENDENT_COUNT = 10_000;

    /** The number of objects that are deleted with their namespace. */
    private static final int NAMESPACE_OBJECT_COUNT = 5_000;

    private static final int AUTOSCALER_COUNT = 10_000;

    private static final int CRD_COUNT = 490;
    private static final int SHORT_RUN_CRD_COUNT = 20;

    private static final int STARTUP_SAMPLE_COUNT = 9;

    private final String etcdKeyPrefix =
            "/davit-bench-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

    @Option(
            names = "--short",
            description =
                    "Runs for a minute or two, skipping security, admission, autoscalers and controllers. Results vary more.")
    private boolean shortRun;

    @Option(
            names = "--objects",
            paramLabel = "N",
            description = "Number of 1.5 KB objects to list (default: " + DEFAULT_OBJECT_COUNT + ", short: "
                    + SHORT_RUN_OBJECT_COUNT + ").")
    private @Nullable Integer objectCount;

    @Option(
            names = "--watchers",
            paramLabel = "N",
            description = "Number of watch connections (default: " + DEFAULT_WATCHER_COUNT + ", short: "
                    + SHORT_RUN_WATCHER_COUNT + ").")
    private @Nullable Integer watcherCount;

    @Option(
            names = "--only",
            paramLabel = "PARTS",
            split = ",",
            description =
                    "Runs only these benchmarks: server, cold, security, admission, store, operators, webhooks, scheduler, autoscalers, workloads, controllers.")
    private @Nullable List<Benchmark> selectedBenchmarks;

    @Option(
            names = "--etcd-servers",
            paramLabel = "URL",
            description =
                    "Stores Davit's objects in this etcd, without TLS, under temporary keys. Davit compacts this etcd's history.")
    private @Nullable String etcdServers;

    @Mixin
    private PeerFlags peerFlags = new PeerFlags();

    @Spec
    private CommandSpec spec;

    /** A benchmark with its own results table. */
    private enum Benchmark {
        SERVER,
        COLD,
        SECURITY,
        ADMISSION,
        STORE,
        OPERATORS,
        WEBHOOKS,
        SCHEDULER,
        AUTOSCALERS,
        WORKLOADS,
        CONTROLLERS;

        /** These take minutes even at a small scale. */
        static final Set<Benchmark> SLOW_PARTS = Set.of(COLD, SECURITY, ADMISSION, AUTOSCALERS, CONTROLLERS);
    }

    @Override
    public Integer call() throws Exception {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        for (Benchmark part : Benchmark.values()) {
            if (selectedBenchmarks == null
                    ? !(shortRun && Benchmark.SLOW_PARTS.contains(part))
                    : selectedBenchmarks.contains(part)) {
                System.err.println(part.name().toLowerCase(Locale.ROOT));
                out.println(measure(part, System.err));
                out.flush();
            }
        }
        return ExitCode.OK;
    }

    private String measure(Benchmark part, PrintStream progress) throws Exception {
        Duration roundDuration = shortRun ? ROUND_DURATION : SINGLE_ROUND_DURATION;
        BenchmarkScale scale = shortRun ? BenchmarkScale.SHORT : BenchmarkScale.FULL;
        return switch (part) {
            case SERVER -> runWithEtcdCleanup(() -> Bench.run(createBenchOptions(), progress));
            case COLD -> runWithEtcdCleanup(() -> Bench.runColdStart(createBenchOptions(), progress));
            case SECURITY -> "security overhead\n" + SecurityBench.run(createBenchOptions(), progress);
            case ADMISSION -> AdmissionBench.run(createBenchOptions(), progress);
            case STORE -> "durable creates, store only\n" + benchmarkStore();
            case OPERATORS -> measureOperators(progress);
            case WEBHOOKS -> "webhooks\n" + WebhookBench.run(roundDuration, progress);
            case SCHEDULER -> "scheduler\n" + SchedulingBench.run(roundDuration, progress);
            case AUTOSCALERS ->
                String.format(Locale.ROOT, "%,d autoscalers, with a stub API server%n", AUTOSCALER_COUNT)
                        + AutoscalingBench.run(AUTOSCALER_COUNT, progress);
            case WORKLOADS ->
                String.format(Locale.ROOT, "workloads on %,d simulated nodes%n", scale.nodeCount())
                        + measureAgainstServer(
                                scale.nodeCount(),
                                (kubeconfig, server) -> WorkloadsBench.run(kubeconfig, server, scale, progress),
                                progress);
            case CONTROLLERS ->
                "controllers\n"
                        + measureAgainstServer(
                                1,
                                (kubeconfig, server) -> ControllersBench.run(
                                        kubeconfig, GC_DEPENDENT_COUNT, NAMESPACE_OBJECT_COUNT, progress),
                                progress);
        };
    }

    private String runWithEtcdCleanup(Supplier<String> benchmark) {
        if (etcdServers == null) {
            return benchmark.get();
        }
        EtcdOptions keys = new EtcdOptions(
                new EtcdClientFlags().toOptions(etcdServers).servers(), null, null, null, etcdKeyPrefix);
        EtcdStore.open(keys).close(); // fail early; an open client would be sent every change
        try {
            return benchmark.get();
        } finally {
            try (EtcdStore store = EtcdStore.open(keys)) {
                store.deleteAll();
            }
        }
    }

    private String measureOperators(PrintStream progress) throws Exception {
        int resources = shortRun ? SHORT_RUN_CUSTOM_RESOURCE_COUNT : CUSTOM_RESOURCE_COUNT;
        return String.format(
                        Locale.ROOT,
                        "API server startup in a warm JVM: %.2f s%n%noperators%n",
                        WarmStart.medianStartupSeconds(STARTUP_SAMPLE_COUNT))
                + measureAgainstServer(
                        1, (kubeconfig, server) -> OperatorBench.run(kubeconfig, resources, progress), progress);
    }

    /** A measurement against one API server, with admin credentials. */
    private interface ServerBenchmark {
        String run(Path kubeconfig, ServerProcess server) throws Exception;
    }

    private String measureAgainstServer(int nodes, ServerBenchmark measurement, PrintStream progress) throws Exception {
        Path directory = Files.createTempDirectory("davit-bench");
        Path kubeconfig = directory.resolve("kubeconfig");
        Path errors = directory.resolve("errors");
        List<String> command = new ArrayList<>(createBenchOptions().serverCommand());
        if (nodes >= HUGE_PAGES_MIN_NODES && hasHugePages()) {
            command.add(1, "-XX:+UseTransparentHugePages");
        }
        command.addAll(List.of("--in-memory", "--port", "0", "--kubeconfig", kubeconfig.toString()));
        command.addAll(List.of("--nodes", Integer.toString(nodes)));
        try (ServerProcess server = ServerProcess.start(command, errors)) {
            progress.println("  against " + server.address());
            return measurement.run(kubeconfig, server);
        } finally {
            Files.deleteIfExists(kubeconfig);
            Files.deleteIfExists(errors);
            Files.delete(directory);
        }
    }

    private static boolean hasHugePages() throws IOException {
        Path mode = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        return Files.isReadable(mode) && !Files.readString(mode).contains("[never]");
    }

    private String benchmarkStore() {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            StringWriter table = new StringWriter();
            StoreBench.print(
                    StoreBench.run(directory, ROUND_DURATION, shortRun ? SHORT_RUN_ROUND_COUNT : ROUND_COUNT, 1, 16),
                    new PrintWriter(table));
            return table.toString();
        } catch (IOException e) {
            throw new CommandException("cannot benchmark the store in " + directory + ": " + e.getMessage());
        }
    }

    private BenchOptions createBenchOptions() {
        int filled = requireAtLeast(
                "--objects", objectCount, shortRun ? SHORT_RUN_OBJECT_COUNT : DEFAULT_OBJECT_COUNT, 1000);
        List<String> server = JvmCommandLine.forDavit();
        server.addAll(1, heapFlagsFor(filled));
        // The benchmark sizes the heap itself, and fills one namespace.
        server.addAll(List.of("up", "--max-object-memory=1Ti"));
        return new BenchOptions(
                server,
                JvmCommandLine.forMainClass(BaselineServer.class),
                filled,
                requireAtLeast(
                        "--watchers", watcherCount, shortRun ? SHORT_RUN_WATCHER_COUNT : DEFAULT_WATCHER_COUNT, 1),
                shortRun ? SHORT_RUN_CRD_COUNT : CRD_COUNT,
                Duration.ofSeconds(shortRun ? 2 : 10),
                shortRun ? 1 : 5,
                etcdServers == null
                        ? List.of()
                        : List.of("--etcd-servers", etcdServers, "--etcd-prefix", etcdKeyPrefix),
                peerFlags.toPeer());
    }

    private int requireAtLeast(String option, @Nullable Integer value, int defaultValue, int min) {
        if (value != null && value < min) {
            throw new ParameterException(spec.commandLine(), option + " must be at least " + min);
        }
        return value == null ? defaultValue : value;
    }

    /**
     * Returns the JVM flags that the server needs to hold this many objects, if its default heap on this machine is too
     * small.
     */
    private static List<String> heapFlagsFor(int objects) {
        long required = objects * HEAP_BYTES_PER_OBJECT;
        return required <= Runtime.getRuntime().maxMemory() ? List.of() : List.of("-Xmx" + (required >> 20) + "m");
    }
}

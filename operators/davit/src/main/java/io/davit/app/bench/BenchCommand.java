package io.davit.app.bench;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.jvm.JvmCommandLine;
import io.davit.app.jvm.WarmStart;
import io.davit.app.up.flags.EtcdClientFlags;
import io.davit.bench.AdmissionBench;
import io.davit.bench.Bench;
import io.davit.bench.BenchOptions;
import io.davit.bench.RawServer;
import io.davit.bench.SecurityBench;
import io.davit.bench.ServerProcess;
import io.davit.bench.operator.OperatorBench;
import io.davit.bench.operator.autoscaling.AutoscalingBench;
import io.davit.bench.operator.controllers.ControllersBench;
import io.davit.bench.operator.scheduling.SchedulingBench;
import io.davit.bench.operator.webhooks.WebhookBench;
import io.davit.bench.operator.workloads.Scale;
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
    private static final int HUGE_PAGES_THRESHOLD = 100;

    private static final int OBJECTS = 50_000;
    private static final int OBJECTS_SHORT = 3_000;

    /** Three times an object's size, to leave headroom for garbage collection. */
    private static final long HEAP_PER_OBJECT = 5_000;

    private static final int WATCHERS = 1_000;
    private static final int WATCHERS_SHORT = 100;

    /** The store and the baseline logs are measured in alternating turns of this length. */
    private static final Duration ROUND_DURATION = Duration.ofMillis(250);

    /** The duration of a measurement that has a single turn. */
    private static final Duration SINGLE_ROUND_DURATION = Duration.ofSeconds(2);

    private static final int ROUNDS = 30;
    private static final int SHORT_ROUNDS = 4;

    /** The number of custom resources that operators reconcile. */
    private static final int RESOURCES = 10_000;

    private static final int RESOURCES_SHORT = 1_000;

    /** The number of dependents that are garbage collected with their owner. */
    private static final int DEPENDENTS = 10_000;

    /** The number of objects that are deleted with their namespace. */
    private static final int NAMESPACE_OBJECTS = 5_000;

    private static final int AUTOSCALERS = 10_000;

    private static final int CRDS = 490;
    private static final int SHORT_CRDS = 20;

    private static final int STARTS = 9;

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
            description = "Number of 1.5 KB objects to list (default: " + OBJECTS + ", short: " + OBJECTS_SHORT + ").")
    private @Nullable Integer objects;

    @Option(
            names = "--watchers",
            paramLabel = "N",
            description = "Number of watch connections (default: " + WATCHERS + ", short: " + WATCHERS_SHORT + ").")
    private @Nullable Integer watchers;

    @Option(
            names = "--only",
            paramLabel = "PARTS",
            split = ",",
            description =
                    "Runs only these benchmarks: server, cold, security, admission, store, operators, webhooks, scheduler, autoscalers, workloads, controllers.")
    private @Nullable List<Part> selectedParts;

    @Option(
            names = "--etcd-servers",
            paramLabel = "URL",
            description =
                    "Stores Davit's objects in this etcd, without TLS, under temporary keys. Davit compacts this etcd's history.")
    private @Nullable String etcd;

    @Mixin
    private PeerFlags peer = new PeerFlags();

    @Spec
    private CommandSpec spec;

    /** A benchmark with its own results table. */
    private enum Part {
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
        static final Set<Part> SLOW_PARTS = Set.of(COLD, SECURITY, ADMISSION, AUTOSCALERS, CONTROLLERS);
    }

    @Override
    public Integer call() throws Exception {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        for (Part part : Part.values()) {
            if (selectedParts == null ? !(shortRun && Part.SLOW_PARTS.contains(part)) : selectedParts.contains(part)) {
                System.err.println(part.name().toLowerCase(Locale.ROOT));
                out.println(measure(part, System.err));
                out.flush();
            }
        }
        return ExitCode.OK;
    }

    private String measure(Part part, PrintStream progress) throws Exception {
        Duration roundDuration = shortRun ? ROUND_DURATION : SINGLE_ROUND_DURATION;
        Scale scale = shortRun ? Scale.SHORT : Scale.FULL;
        return switch (part) {
            case SERVER -> measureServer(() -> Bench.run(options(), progress));
            case COLD -> measureServer(() -> Bench.runCold(options(), progress));
            case SECURITY -> "security overhead\n" + SecurityBench.run(options(), progress);
            case ADMISSION -> AdmissionBench.run(options(), progress);
            case STORE -> "durable creates, store only\n" + benchmarkStore();
            case OPERATORS -> measureOperators(progress);
            case WEBHOOKS -> "webhooks\n" + WebhookBench.run(roundDuration, progress);
            case SCHEDULER -> "scheduler\n" + SchedulingBench.run(roundDuration, progress);
            case AUTOSCALERS ->
                String.format(Locale.ROOT, "%,d autoscalers, with a stub API server%n", AUTOSCALERS)
                        + AutoscalingBench.run(AUTOSCALERS, progress);
            case WORKLOADS ->
                String.format(Locale.ROOT, "workloads on %,d simulated nodes%n", scale.nodes())
                        + measureAgainstServer(
                                scale.nodes(),
                                (kubeconfig, server) -> WorkloadsBench.run(kubeconfig, server, scale, progress),
                                progress);
            case CONTROLLERS ->
                "controllers\n"
                        + measureAgainstServer(
                                1,
                                (kubeconfig, server) ->
                                        ControllersBench.run(kubeconfig, DEPENDENTS, NAMESPACE_OBJECTS, progress),
                                progress);
        };
    }

    private String measureServer(Supplier<String> benchmark) {
        if (etcd == null) {
            return benchmark.get();
        }
        EtcdOptions keys =
                new EtcdOptions(new EtcdClientFlags().toOptions(etcd).servers(), null, null, null, etcdKeyPrefix);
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
        int resources = shortRun ? RESOURCES_SHORT : RESOURCES;
        return String.format(
                        Locale.ROOT,
                        "API server startup in a warm JVM: %.2f s%n%noperators%n",
                        WarmStart.medianStartupSeconds(STARTS))
                + measureAgainstServer(
                        1, (kubeconfig, server) -> OperatorBench.run(kubeconfig, resources, progress), progress);
    }

    /** A measurement against one API server, with admin credentials. */
    private interface Measurement {
        String run(Path kubeconfig, ServerProcess server) throws Exception;
    }

    private String measureAgainstServer(int nodes, Measurement measurement, PrintStream progress) throws Exception {
        Path directory = Files.createTempDirectory("davit-bench");
        Path kubeconfig = directory.resolve("kubeconfig");
        Path errors = directory.resolve("errors");
        List<String> command = new ArrayList<>(options().serverCommand());
        if (nodes >= HUGE_PAGES_THRESHOLD && hasHugePages()) {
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
                    StoreBench.run(directory, ROUND_DURATION, shortRun ? SHORT_ROUNDS : ROUNDS, 1, 16),
                    new PrintWriter(table));
            return table.toString();
        } catch (IOException e) {
            throw new CommandException("cannot benchmark the store in " + directory + ": " + e.getMessage());
        }
    }

    private BenchOptions options() {
        int filled = atLeast("--objects", objects, shortRun ? OBJECTS_SHORT : OBJECTS, 1000);
        List<String> server = JvmCommandLine.forDavit();
        server.addAll(1, heapFlagsFor(filled));
        server.add("up");
        return new BenchOptions(
                server,
                JvmCommandLine.forMainClass(RawServer.class),
                filled,
                atLeast("--watchers", watchers, shortRun ? WATCHERS_SHORT : WATCHERS, 1),
                shortRun ? SHORT_CRDS : CRDS,
                Duration.ofSeconds(shortRun ? 2 : 10),
                shortRun ? 1 : 5,
                etcd == null ? List.of() : List.of("--etcd-servers", etcd, "--etcd-prefix", etcdKeyPrefix),
                peer.read());
    }

    private int atLeast(String option, @Nullable Integer value, int normal, int min) {
        if (value != null && value < min) {
            throw new ParameterException(spec.commandLine(), option + " must be at least " + min);
        }
        return value == null ? normal : value;
    }

    /**
     * Returns the JVM flags that the server needs to hold this many objects, if its default heap on this machine is too
     * small.
     */
    private static List<String> heapFlagsFor(int objects) {
        long required = objects * HEAP_PER_OBJECT;
        return required <= Runtime.getRuntime().maxMemory() ? List.of() : List.of("-Xmx" + (required >> 20) + "m");
    }
}

package io.davit.app.up;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.DurationFlag;
import io.davit.app.cli.Logging;
import io.davit.app.explain.SchedulerConfigReader;
import io.davit.app.help.GroupedUsage;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.jvm.GcOverheadMonitor;
import io.davit.app.server.RunningServer;
import io.davit.app.server.SharedStoreSettings;
import io.davit.app.up.flags.AccessOptions;
import io.davit.app.up.flags.AdmissionFlags;
import io.davit.app.up.flags.AuditFlags;
import io.davit.app.up.flags.BackupFlags;
import io.davit.app.up.flags.ConsoleFlag;
import io.davit.app.up.flags.ControllerNames;
import io.davit.app.up.flags.DnsFlag;
import io.davit.app.up.flags.EvictionFlags;
import io.davit.app.up.flags.FlowControlFlags;
import io.davit.app.up.flags.LoadBalancerFlag;
import io.davit.app.up.flags.MemoryFlags;
import io.davit.app.up.flags.NodesFlag;
import io.davit.app.up.flags.RuntimeFlags;
import io.davit.app.up.flags.ScaleDownFlags;
import io.davit.app.up.flags.SharedStoreFlags;
import io.davit.app.up.flags.TracingFlags;
import io.davit.dns.ClusterDns;
import io.davit.operator.controller.Controller;
import io.davit.pki.Kubeconfig;
import io.fabric8.kubernetes.api.model.Node;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit up}: starts the API server and runs until it is stopped. */
@Command(
        name = "up",
        description = "Starts the API server, prints its address and kubeconfig path, and runs until Ctrl-C.",
        modelTransformer = GroupedUsage.class,
        mixinStandardHelpOptions = true)
public final class UpCommand implements Callable<Integer> {

    private static final int OUT_OF_MEMORY_EXIT_CODE = 3;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory for objects, certificates and the kubeconfig (default: .davit).")
    private @Nullable Path data;

    @Option(names = "--in-memory", description = "Stores objects in memory only; they are lost on shutdown.")
    private boolean inMemory;

    @Option(names = "--port", paramLabel = "PORT", description = "The port; 0 picks a free one (default: 6443).")
    private int port = 6443;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Where to write the admin kubeconfig (default: kubeconfig in the data directory).")
    private @Nullable Path kubeconfig;

    @OptionGroup(Heading.STORAGE)
    @Option(
            names = "--encryption-provider-config",
            paramLabel = "FILE",
            description = "An EncryptionConfiguration for encryption at rest, as for kube-apiserver.")
    private @Nullable Path encryptionConfig;

    @OptionGroup(Heading.STORAGE)
    @Option(
            names = "--keep-history",
            paramLabel = "TIME",
            description = "The minimum time to retain object history, such as 30m, 12h or 7d (default: 5m).")
    private String keepHistory = "5m";

    @OptionGroup(Heading.STORAGE)
    @Option(
            names = "--event-ttl",
            paramLabel = "TIME",
            description =
                    "How long to retain Events after their last update, such as 1h or 7d; 0 is forever (default: 1h).")
    private String eventTtl = "1h";

    @Mixin
    private MemoryFlags memoryFlags = new MemoryFlags();

    @OptionGroup(Heading.CONTROLLERS)
    @Option(
            names = "--controllers",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Controllers to run, as for kube-controller-manager: '*' enables all, 'foo' enables foo, '-foo' disables foo"
                            + " (default: *).")
    private List<String> controllerNames = List.of("*");

    @OptionGroup(Heading.CONTROLLERS)
    @Option(
            names = "--scheduler-config",
            paramLabel = "FILE",
            description = "Scheduler profiles and plugins: a KubeSchedulerConfiguration"
                    + " (default: default-scheduler alone).")
    private @Nullable Path schedulerConfigFile;

    @Mixin
    private KubeconfigSecret kubeconfigSecret = new KubeconfigSecret();

    @Mixin
    private SharedStoreFlags sharedStoreFlags = new SharedStoreFlags();

    @Mixin
    private NodesFlag nodesFlag = new NodesFlag();

    @Mixin
    private RuntimeFlags runtimeFlags = new RuntimeFlags();

    @Mixin
    private ScaleDownFlags scalingFlags = new ScaleDownFlags();

    @Mixin
    private DnsFlag dnsFlag = new DnsFlag();

    @Mixin
    private ConsoleFlag consoleFlag = new ConsoleFlag();

    @Mixin
    private LoadBalancerFlag loadBalancerFlag = new LoadBalancerFlag();

    @Mixin
    private BackupFlags backupFlags = new BackupFlags();

    @Mixin
    private AuditFlags auditFlags = new AuditFlags();

    @Mixin
    private TracingFlags tracingFlags = new TracingFlags();

    @Mixin
    private FlowControlFlags flowControlFlags = new FlowControlFlags();

    @Mixin
    private AdmissionFlags admissionFlags = new AdmissionFlags();

    @Mixin
    private EvictionFlags evictionFlags = new EvictionFlags();

    @OptionGroup(Heading.STORAGE)
    @Option(
            names = "--open-damaged",
            description = "Opens a corrupt store at its last readable revision; later revisions are lost.")
    private boolean salvage;

    @Option(names = "-v", description = "Logs more to stderr; -vv logs everything.")
    private boolean[] verbosity = {};

    @Mixin
    private AccessOptions accessOptions = new AccessOptions();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        return serve(start());
    }

    /**
     * @param directory null if nothing is stored on disk
     */
    record StartedServer(RunningServer server, @Nullable Path directory, Optional<ClusterDns> dns) {}

    /** Starts the server as configured by the flags. The caller must close it. */
    StartedServer start() {
        if (port < 0 || port > 65535) {
            throw new ParameterException(spec.commandLine(), "--port must be between 0 and 65535, not " + port);
        }
        Logging.setVerbosity(verbosity.length);
        kubeconfigSecret.validateFlags();
        Path directory = dataDirectory();
        SharedStoreSettings shared =
                sharedStoreFlags.toSharedStoreSettings(inMemory ? null : directory, accessOptions.serverAddresses());
        if (shared != null && salvage) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--open-damaged only applies to a store in a data directory, not to etcd or PostgreSQL");
        }
        Duration events = DurationFlag.parse(spec, "--event-ttl", eventTtl, Duration.ZERO);
        UnaryOperator<DavitServerOptions> customizer = accessOptions.toCustomizer();
        UnaryOperator<DavitServerOptions> settings =
                options -> customizer.apply(runtimeFlags.usesRealNodes() ? options.withBootstrapTokens() : options);
        UnaryOperator<DavitServerOptions> consoleCustomizer = consoleFlag.toCustomizer(accessOptions::issuers);
        UnaryOperator<DavitServerOptions> network = runtimeFlags.networkCustomizer();
        AuditOptions audited = auditFlags.toAuditOptions();
        List<Controller> nodeControllers = runtimeFlags.createNodeControllers(
                data != null ? data : DefaultPaths.DATA_DIRECTORY,
                accessOptions.serverAddresses(),
                port,
                !loadBalancerFlag.isDisabled());
        List<Node> simulated = runtimeFlags.usesRealNodes() ? List.of() : nodesFlag.resolveNodes();
        List<Controller> extraControllers =
                simulated.isEmpty() ? nodeControllers : loadBalancerFlag.createControllers();
        Optional<ClusterDns> dns = dnsFlag.open();
        List<Controller> running = new ArrayList<>(
                ControllerNames.withSimulatedNodes(selectedControllers(), simulated, scalingFlags.toScaleDownDelays()));
        running.addAll(extraControllers);
        dns.ifPresent(running::add);
        TracingSettings traced = tracingFlags.toTracingSettings();
        Function<DavitServerOptions, DavitServerOptions> limits =
                flowControlFlags.toCustomizer().andThen(memoryFlags.toCustomizer());
        UnaryOperator<DavitServerOptions> plugins = admissionFlags.toCustomizer();
        RunningServer runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                directory,
                inMemory,
                port,
                kubeconfig,
                DurationFlag.parse(spec, "--keep-history", keepHistory, Duration.ofSeconds(1)),
                running,
                backupFlags.defaultLocation(directory, shared != null),
                salvage,
                accessOptions.serverAddresses(),
                options -> network.apply(consoleCustomizer.apply(
                        plugins.apply(withEncryption(settings.apply(limits.apply(options.withServiceAccounts()
                                .withEventTtl(events)
                                .withAudit(audited)
                                .withTracing(traced))))))),
                shared));
        try {
            runtimeFlags.applyNodeManifests(runningServer.server().registry());
        } catch (RuntimeException e) {
            runningServer.close();
            throw e;
        }
        return new StartedServer(runningServer, directory, dns);
    }

    private int serve(StartedServer started) throws InterruptedException {
        RunningServer runningServer = started.server();
        Path directory = started.directory();
        CountDownLatch stopped = new CountDownLatch(1);
        CompletableFuture<Runnable> stopNode = new CompletableFuture<>();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> stop(stopNode.getNow(() -> {}), runningServer, stopped), "stop"));
        PrintWriter out = spec.commandLine().getOut();
        Optional<String> consoleLine =
                consoleFlag.attachBackend(runningServer.server(), runningServer.address(), schedulerConfigFile);
        kubeconfigSecret.startSync(runningServer.kubeconfig());
        new GcOverheadMonitor(this::exitOnOutOfMemory).start();
        out.println(readyLine(runningServer.address(), runningServer.awaitReady()));
        out.println(Kubeconfig.export(runningServer.kubeconfig()));
        consoleLine.ifPresent(out::println);
        started.dns()
                .ifPresent(each ->
                        out.println("DNS is at 127.0.0.1:" + each.address().getPort()));
        out.flush();
        if (directory != null) {
            sharedStoreFlags.printJoinCommand(out, directory, runningServer.kubeconfig());
        }
        AtomicInteger code = new AtomicInteger(ExitCode.OK);
        Consumer<RuntimeException> fail = cause -> {
            printError(CommandException.describe(cause));
            code.set(ExitCode.SOFTWARE);
            stopped.countDown();
        };
        runningServer.onStoreFailure(fail::accept);
        stopNode.complete(runtimeFlags.startNode(runningServer, out, fail));
        stopped.await();
        return code.get();
    }

    private static String readyLine(URI address, List<String> missing) {
        return missing.isEmpty()
                ? "Davit is ready at " + address
                : "Davit is serving at %s, but startup is incomplete. Missing: %s"
                        .formatted(address, String.join(", ", missing));
    }

    private DavitServerOptions withEncryption(DavitServerOptions options) {
        return sharedStoreFlags.withSecretsKey(
                encryptionConfig == null ? options : options.withEncryption(encryptionConfig));
    }

    private List<Controller> selectedControllers() {
        List<Controller> selected = evictionFlags.applyTo(ControllerNames.selectControllers(controllerNames));
        return schedulerConfigFile == null
                ? selected
                : ControllerNames.withSchedulerConfiguration(selected, SchedulerConfigReader.read(schedulerConfigFile));
    }

    /**
     * Returns the data directory. An in-memory server uses none unless one is specified, so that any number can run
     * side by side.
     */
    private @Nullable Path dataDirectory() {
        boolean required = !inMemory || data != null || kubeconfig == null;
        return !required ? null : data != null ? data : DefaultPaths.DATA_DIRECTORY;
    }

    /* As the JVM itself ends where it finds no memory at all. */
    private void exitOnOutOfMemory(String reason) {
        printError("out of memory: " + reason + "; restart with a larger heap");
        Runtime.getRuntime().halt(OUT_OF_MEMORY_EXIT_CODE);
    }

    private void printError(String problem) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("davit up: " + problem);
        err.flush();
    }

    private void stop(Runnable stopNode, RunningServer runningServer, CountDownLatch stopped) {
        try {
            stopNode.run();
            runningServer.close();
        } catch (RuntimeException e) {
            printError(CommandException.describe(e));
        } finally {
            stopped.countDown();
        }
    }
}

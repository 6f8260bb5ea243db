package io.davit.app;

import io.davit.app.audit.AuditCommand;
import io.davit.app.backup.BackupCommand;
import io.davit.app.bench.BenchCommand;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.console.ConsoleCommand;
import io.davit.app.credentials.CertsCommand;
import io.davit.app.credentials.KubeconfigCommand;
import io.davit.app.envtest.EnvtestCommand;
import io.davit.app.envtest.KubeApiServerCommand;
import io.davit.app.etcd.EtcdCommand;
import io.davit.app.explain.ExplainCommand;
import io.davit.app.help.CompletionCommand;
import io.davit.app.help.HelpCommand;
import io.davit.app.help.Suggestions;
import io.davit.app.help.VersionCommand;
import io.davit.app.history.HistoryCommand;
import io.davit.app.hpa.HpaCommand;
import io.davit.app.jvm.IdleGc;
import io.davit.app.jvm.JvmPreloader;
import io.davit.app.jvm.NativeLibraryDirectory;
import io.davit.app.member.MemberCommand;
import io.davit.app.node.ImageCommand;
import io.davit.app.node.NodeCommand;
import io.davit.app.permissions.PermissionsCommand;
import io.davit.app.policy.PolicyCommand;
import io.davit.app.project.NewCommand;
import io.davit.app.snapshot.SnapshotCommand;
import io.davit.app.state.StateCommand;
import io.davit.app.store.StoreCommand;
import io.davit.app.up.TrainCommand;
import io.davit.app.up.UpCommand;
import io.davit.model.internal.CarrierWatchdog;
import io.davit.model.proxy.DefaultTrustStore;
import io.davit.model.x509.EmptyNameProvider;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code davit} command.
 *
 * <p>Exit codes: 0 for success, 1 for failure, 2 for a usage error; 130 and 143 after Ctrl-C and SIGTERM. Errors are
 * printed as one line on stderr, with a stack trace only under {@code -v}.
 */
@Command(
        name = "davit",
        description = "The Kubernetes API, in your JVM.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND")
public final class Davit implements Runnable {

    private static final List<Class<?>> COMMANDS = List.of(
            UpCommand.class,
            ConsoleCommand.class,
            KubeconfigCommand.class,
            CertsCommand.class,
            NewCommand.class,
            HistoryCommand.class,
            ExplainCommand.class,
            StateCommand.class,
            HpaCommand.class,
            PolicyCommand.class,
            AuditCommand.class,
            BackupCommand.class,
            EtcdCommand.class,
            MemberCommand.class,
            NodeCommand.class,
            ImageCommand.class,
            PermissionsCommand.class,
            SnapshotCommand.class,
            StoreCommand.class,
            EnvtestCommand.class,
            KubeApiServerCommand.class,
            TestCommand.class,
            BenchCommand.class,
            TrainCommand.class,
            CompletionCommand.class,
            VersionCommand.class,
            HelpCommand.class);

    /** The commands that start a server immediately. */
    private static final Set<String> SERVER_COMMANDS = Set.of("up", "kube-apiserver", "train");

    /** The commands that describe the other commands. */
    private static final Set<String> HELP_COMMANDS = Set.of("help", "completion");

    private static final int MIN_CARRIER_THREADS = 4;

    @Spec
    private CommandSpec spec;

    public static void main(String... arguments) {
        ensureMinCarrierThreads();
        CarrierWatchdog.start();
        NativeLibraryDirectory.configure();
        EmptyNameProvider.register();
        try {
            DefaultTrustStore.extendFromEnvironment();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(CommandLine.ExitCode.USAGE);
        }
        // Otherwise picocli searches all jars for Groovy.
        System.setProperty("picocli.disable.closures", "true");
        if (arguments.length > 0 && SERVER_COMMANDS.contains(arguments[0])) {
            JvmPreloader.start();
        }
        IdleGc.start();
        System.exit(run(arguments));
    }

    /**
     * Adds carrier threads on machines with few processors, where one long computation in a virtual thread would
     * otherwise delay requests. With more carriers, the operating system time-slices between them.
     */
    private static void ensureMinCarrierThreads() {
        String threads = "jdk.virtualThreadScheduler.parallelism";
        if (System.getProperty(threads) == null) {
            System.setProperty(
                    threads,
                    Integer.toString(
                            Math.max(MIN_CARRIER_THREADS, Runtime.getRuntime().availableProcessors())));
        }
    }

    static int run(String... arguments) {
        return commandLine(arguments).execute(arguments);
    }

    /**
     * Builds the command line. Introspecting every subcommand is slow, so only the one named by the first argument is
     * registered, if there is one.
     */
    public static CommandLine commandLine(String... args) {
        CommandLine davit = new CommandLine(new Davit());
        List<Class<?>> matching = COMMANDS.stream()
                .filter(each -> args.length > 0
                        && !HELP_COMMANDS.contains(args[0])
                        && each.getAnnotation(Command.class).name().equals(args[0]))
                .toList();
        (matching.isEmpty() ? COMMANDS : matching).forEach(each -> davit.addSubcommand(new CommandLine(each)));
        return davit.setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((exception, arguments) -> handleUsageError(exception))
                .setExecutionExceptionHandler((exception, command, parsed) -> handleFailure(exception, command));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing command: "
                        + COMMANDS.stream()
                                .map(each -> each.getAnnotation(Command.class))
                                .filter(each -> !each.hidden())
                                .map(Command::name)
                                .collect(Collectors.joining(", ")));
    }

    private static int handleUsageError(ParameterException exception) {
        String command = exception.getCommandLine().getCommandSpec().qualifiedName();
        PrintWriter err = exception.getCommandLine().getErr();
        err.println(command + ": " + toSingleLine(Suggestions.describeUsageError(exception)) + " (try " + command
                + " --help)");
        err.flush();
        return ExitCode.USAGE;
    }

    private static int handleFailure(Exception exception, CommandLine command) {
        PrintWriter err = command.getErr();
        err.println(
                command.getCommandSpec().qualifiedName() + ": " + toSingleLine(CommandException.describe(exception)));
        if (Logging.isVerbose()) {
            exception.printStackTrace(err);
        }
        err.flush();
        return command.getCommandSpec().exitCodeOnExecutionException();
    }

    private static String toSingleLine(String text) {
        return String.join(" ", text.lines().map(String::strip).toList());
    }
}

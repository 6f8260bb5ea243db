package io.davit.app.envtest;

import io.davit.admin.membership.Executables;
import io.davit.apiserver.discovery.ServerVersion;
import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.jvm.JvmCommandLine;
import io.davit.app.jvm.WarmStart;
import io.davit.model.file.PortableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit envtest}: substitutes Davit for kube-apiserver and etcd in envtest suites. */
@Command(
        name = "envtest",
        description =
                "Writes kube-apiserver, etcd and kubectl scripts for controller-runtime's envtest and fabric8's kube-api-test, and prints the environment variables that point to them.",
        footer = {"", "For example: eval \"$(davit envtest bin/envtest)\" && go test ./..."},
        mixinStandardHelpOptions = true)
public final class EnvtestCommand implements Callable<Integer> {

    /** Most test suites finish before the optimizing compiler pays off. */
    private static final String C1_ONLY_FLAG = "-XX:TieredStopAtLevel=1";

    /** Lower JIT thresholds, because startup code runs only once per test. */
    private static final List<String> LOW_JIT_THRESHOLD_FLAGS = List.of(
            "-XX:Tier3InvocationThreshold=30",
            "-XX:Tier3MinInvocationThreshold=15",
            "-XX:Tier3CompileThreshold=300",
            "-XX:Tier0InvokeNotifyFreqLog=4");

    private static final int IDLE_TIMEOUT_MINUTES = 30;

    @Parameters(paramLabel = "DIR", description = "The output directory; created if missing.")
    private Path directory = Path.of("");

    @Option(names = "--kubectl", paramLabel = "FILE", description = "The real kubectl (default: the one on the PATH).")
    private @Nullable Path kubectl;

    @Option(
            names = "--no-daemon",
            description = "Starts a JVM for each test, which is several times slower. By default one background JVM"
                    + " runs the servers of all tests, and exits after " + IDLE_TIMEOUT_MINUTES
                    + " idle minutes.")
    private boolean noDaemon;

    @Option(names = "--serve", hidden = true, description = "Is that JVM.")
    private boolean serve;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path target = directory.toAbsolutePath().normalize();
        if (!PortableFiles.isPosix(target)) {
            throw new CommandException("the envtest binaries are shell scripts: on Windows, run this command in WSL");
        }
        if (serve) {
            serve(target);
            return ExitCode.OK;
        }
        try {
            new EnvtestScripts(apiServerCommand(), etcdCommand(), findKubectl(), ServerVersion.GIT_VERSION.substring(1))
                    .writeTo(target);
        } catch (FileAlreadyExistsException e) {
            throw new CommandException(
                    e.getFile() + " already exists and was not written by Davit: choose another directory", e);
        } catch (IOException e) {
            throw new CommandException("cannot write to " + directory + ": " + DataDirectory.describeError(e), e);
        }
        PrintWriter out = spec.commandLine().getOut();
        String quoted = "'" + target.toString().replace("'", "'\\''") + "'";
        out.println("export KUBEBUILDER_ASSETS=" + quoted);
        out.println("export KUBE_API_TEST_DIR=" + quoted);
        out.flush();
        if (noDaemon) {
            new Daemon(target).detach();
        } else {
            print(startDaemon(target));
        }
        return ExitCode.OK;
    }

    /** Starts the background JVM and returns a status message. The scripts also work without it. */
    private static String startDaemon(Path target) throws InterruptedException {
        if (Executables.find("bash").isEmpty()) {
            return "bash is not on the PATH, so each test starts its own JVM";
        }
        List<String> command = JvmCommandLine.forDavit();
        command.addAll(command.indexOf("-cp"), LOW_JIT_THRESHOLD_FLAGS);
        command.addAll(List.of("envtest", target.toString(), "--serve"));
        try {
            long process = new Daemon(target).start(command, command + " " + JvmCommandLine.buildTime());
            return "background process %d runs the test servers and exits after %d idle minutes"
                    .formatted(process, IDLE_TIMEOUT_MINUTES);
        } catch (IOException e) {
            return "each test starts its own JVM, because the background JVM is unavailable: " + e.getMessage();
        }
    }

    private void print(String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("davit envtest: " + line);
        err.flush();
    }

    private static void serve(Path target) throws IOException, InterruptedException {
        Logging.setVerbosity(0);
        WarmStart.warmUp();
        WarmServer server = createWarmServer(target);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "stop"));
        server.serve(Duration.ofMinutes(IDLE_TIMEOUT_MINUTES));
    }

    static WarmServer createWarmServer(Path target) throws IOException {
        WarmServer.InProcessBinary etcd = (flags, _, _) -> EtcdStub.start(flags.toArray(String[]::new));
        return new WarmServer(
                target,
                Map.of("kube-apiserver", KubeApiServerCommand::start, "etcd", etcd),
                CommandException::describe);
    }

    private static void stop(WarmServer server) {
        try {
            server.close();
        } catch (IOException e) {
            // the scripts remove the stale address file when they cannot connect
        }
    }

    private static List<String> apiServerCommand() {
        List<String> command = JvmCommandLine.forDavit();
        command.add(1, C1_ONLY_FLAG);
        command.add("kube-apiserver");
        return command;
    }

    private static List<String> etcdCommand() {
        List<String> command = JvmCommandLine.forMainClassWithoutFlags(EtcdStub.class);
        command.addAll(1, List.of(C1_ONLY_FLAG, "-XX:+UseSerialGC", "-Xmx32m", "-XX:-UsePerfData"));
        return command;
    }

    private @Nullable Path findKubectl() throws IOException {
        if (kubectl != null && (!Files.isExecutable(kubectl) || Files.isDirectory(kubectl))) {
            throw new CommandException("--kubectl: " + kubectl + " is not an executable file");
        }
        Path found = kubectl == null ? Executables.find("kubectl").orElse(null) : kubectl;
        if (found != null && EnvtestScripts.isGenerated(found)) {
            throw new CommandException(
                    found + " was written by davit envtest: specify the real kubectl with --kubectl");
        }
        if (found == null) {
            print("kubectl is not on the PATH: Go's envtest starts without it, but fabric8's does not");
        }
        return found == null ? null : found.toAbsolutePath();
    }
}

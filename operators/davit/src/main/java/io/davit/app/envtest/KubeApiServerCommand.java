package io.davit.app.envtest;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.app.up.flags.AccessOptions;
import io.davit.app.up.flags.AdmissionFlags;
import io.davit.app.up.flags.AuditFlags;
import io.davit.app.up.flags.FlowControlFlags;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.storage.Store;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.memory.MemoryStore;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * The {@code kube-apiserver} replacement for {@code davit envtest}: an in-memory API server without controllers that
 * accepts kube-apiserver's flags.
 */
@Command(name = "kube-apiserver", hidden = true, mixinStandardHelpOptions = true)
public final class KubeApiServerCommand implements Callable<Integer> {

    /** Flags that envtest always passes and that are safe to ignore. */
    private static final Set<String> IGNORED_FLAGS = Set.of(
            "--etcd-servers",
            "--allow-privileged",
            "--insecure-port",
            "--service-cluster-ip-range",
            "--service-account-issuer",
            "--service-account-key-file",
            "--service-account-signing-key-file");

    @Option(names = "--secure-port")
    private int port = 6443;

    @Option(names = "--cert-dir")
    private Path certificates = Path.of("");

    @Option(names = "--tls-cert-file")
    private @Nullable Path certificate;

    @Option(names = "--tls-private-key-file")
    private @Nullable Path key;

    @Option(names = "--client-ca-file")
    private @Nullable Path clientAuthorities;

    @Mixin
    private AccessOptions accessOptions = new AccessOptions();

    @Mixin
    private AdmissionFlags admissionFlags = new AdmissionFlags();

    @Mixin
    private AuditFlags auditFlags = new AuditFlags();

    @Mixin
    private FlowControlFlags flowControlFlags = new FlowControlFlags();

    @Unmatched
    private List<String> unmatchedArguments = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        Logging.setVerbosity(0);
        Runnable stop = start();
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
        new CountDownLatch(1).await();
        return ExitCode.OK;
    }

    /** Starts a server on behalf of another process, using that process's working directory and stderr. */
    static AutoCloseable start(List<String> flags, Path workingDirectory, PrintWriter err) {
        KubeApiServerCommand command = new KubeApiServerCommand();
        try {
            new CommandLine(command)
                    .setErr(err)
                    .registerConverter(Path.class, workingDirectory::resolve)
                    .parseArgs(flags.toArray(String[]::new));
        } catch (ParameterException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
        return command.start()::run;
    }

    /** Starts the server and returns a callback that stops it. */
    private Runnable start() {
        reportIgnoredFlags();
        Store store = MemoryStore.create();
        Keyring keyring = Keyring.inMemory(RunningServer.servingHostNames(ServerAddresses.LOOPBACK), Clock.systemUTC());
        DavitServerOptions options = DavitServerOptions.of(store, keyring)
                .withMaxObjectMemory(0)
                .withAddress(accessOptions.bindAddress())
                .withPort(port)
                .withServing(loadServingCertificate())
                .withClientAuthorities(loadClientCaCertificates())
                .withObjectsAsOnEtcd()
                .withServiceAccounts()
                .withAudit(auditFlags.toAuditOptions());
        DavitServer server = DavitServer.start(admissionFlags
                .toCustomizer()
                .apply(accessOptions
                        .toCustomizer()
                        .apply(flowControlFlags.toCustomizer().apply(options))));
        CompactionSchedule compaction = CompactionSchedule.start(store, CompactionSchedule.DEFAULT_KEEP);
        return () -> {
            server.close();
            compaction.close();
            store.close();
        };
    }

    private void reportIgnoredFlags() {
        PrintWriter err = spec.commandLine().getErr();
        unmatchedArguments.stream()
                .filter(word -> word.startsWith("-"))
                .map(flag -> flag.split("=", 2)[0])
                .filter(flag -> !IGNORED_FLAGS.contains(flag))
                .distinct()
                .forEach(flag -> err.println("kube-apiserver: ignoring unsupported flag " + flag));
        err.flush();
    }

    private Credential loadServingCertificate() {
        Path certificateFile = certificate == null ? certificates.resolve("apiserver.crt") : certificate;
        Path keyFile = key == null ? certificates.resolve("apiserver.key") : key;
        try {
            return Credential.fromPem(
                    readPem("the server's certificate", certificateFile), readPem("the server's key", keyFile));
        } catch (GeneralSecurityException e) {
            throw new CommandException(
                    "cannot serve with " + certificateFile + " and " + keyFile + ": " + e.getMessage(), e);
        }
    }

    private List<X509Certificate> loadClientCaCertificates() {
        try {
            return clientAuthorities == null
                    ? List.of()
                    : Pem.certificates(readPem("--client-ca-file", clientAuthorities));
        } catch (GeneralSecurityException e) {
            throw new CommandException("--client-ca-file " + clientAuthorities + " contains no PEM certificate", e);
        }
    }

    private static byte[] readPem(String name, Path file) {
        return TextFiles.read(name, file).getBytes(StandardCharsets.US_ASCII);
    }
}

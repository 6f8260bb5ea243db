package io.davit.app.credentials;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.Logging;
import io.davit.pki.CertificateDirectory;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit kubeconfig}: issues a kubeconfig for a user. */
@Command(
        name = "kubeconfig",
        description = "Writes a kubeconfig with a new client certificate for another user.",
        footer = {
            "",
            "For example: davit kubeconfig --user jane --role edit --namespace shop",
            "The certificate is valid for a year and cannot be revoked: to withdraw access, delete the role binding.",
            "Only --role needs a running server."
        },
        mixinStandardHelpOptions = true)
public final class KubeconfigCommand implements Callable<Integer> {

    @Option(names = "--user", paramLabel = "NAME", required = true, description = "The user name.")
    private String user = "";

    @Option(names = "--group", paramLabel = "NAME", description = "A group of the user; repeatable.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--role",
            paramLabel = "NAME",
            description = "Grants the user a ClusterRole such as view, edit or admin, or a Role in the namespace.")
    private @Nullable String role;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description =
                    "The namespace of the role binding (default: cluster-wide) and of the kubeconfig's context (default: default).")
    private @Nullable String namespace;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "The file to write (default: NAME.kubeconfig).")
    private @Nullable Path outputFile;

    @Option(names = "--data", paramLabel = "DIR", description = "The data directory (default: .davit).")
    private Path dataDirectory = DefaultPaths.DATA_DIRECTORY;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The admin kubeconfig (default: kubeconfig in the data directory).")
    private @Nullable Path adminKubeconfig;

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The server URL to write (default: the one in the admin kubeconfig).")
    private @Nullable URI serverUrl;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        validateOptions();
        CertificateDirectory certificates = CertificateDirectory.open(dataDirectory.resolve("pki"), Clock.systemUTC());
        ClientConfig clientConfig =
                ClientConfig.read(adminKubeconfig == null ? dataDirectory.resolve("kubeconfig") : adminKubeconfig);
        X509Certificate ca = requireMatchingCa(clientConfig, certificates);
        if (role == null) {
            writeKubeconfig(clientConfig, ca, certificates);
            return ExitCode.OK;
        }
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            RoleGrant grant = RoleGrant.find(api, role, namespace);
            writeKubeconfig(clientConfig, ca, certificates);
            grant.grantTo(api, user);
            print(user + " " + grant.describe());
        }
        return ExitCode.OK;
    }

    private void validateOptions() {
        if (user.isBlank() || groups.stream().anyMatch(String::isBlank)) {
            throw new ParameterException(spec.commandLine(), "--user and --group must not be empty");
        }
        if (serverUrl != null && (!"https".equals(serverUrl.getScheme()) || serverUrl.getHost() == null)) {
            throw new ParameterException(
                    spec.commandLine(), "--server must be a URL such as https://192.0.2.7:6443, not " + serverUrl);
        }
        if (user.equals(Keyring.ADMINISTRATOR)) {
            throw new ParameterException(
                    spec.commandLine(), "the administrator already has a kubeconfig in the data directory");
        }
    }

    /** Returns the server's CA, after checking that the kubeconfig belongs to this data directory. */
    private X509Certificate requireMatchingCa(ClientConfig clientConfig, CertificateDirectory certificates) {
        X509Certificate ca = certificates.certificate("ca");
        if (clientConfig.caCertificates().stream()
                .noneMatch(each -> each.getPublicKey().equals(ca.getPublicKey()))) {
            throw new CommandException("the admin kubeconfig belongs to a different server than " + dataDirectory
                    + ": specify a matching --kubeconfig or --data");
        }
        return ca;
    }

    private void writeKubeconfig(ClientConfig clientConfig, X509Certificate ca, CertificateDirectory certificates) {
        Path file = outputFile == null ? Path.of(user.replaceAll("[^A-Za-z0-9._@-]", "-") + ".kubeconfig") : outputFile;
        Credential credential = certificates.issue(user, groups);
        URI targetUrl = serverUrl == null ? clientConfig.server() : serverUrl;
        new Kubeconfig(
                        targetUrl,
                        ca,
                        credential,
                        namespace == null ? "default" : namespace,
                        clientConfig.tlsServerName())
                .writeTo(file);
        print("Wrote " + file + " for " + user + ", valid until "
                + credential.certificate().getNotAfter().toInstant());
        print(Kubeconfig.export(file.toAbsolutePath().normalize()));
    }

    private void print(String line) {
        PrintWriter writer = spec.commandLine().getOut();
        writer.println(line);
        writer.flush();
    }
}

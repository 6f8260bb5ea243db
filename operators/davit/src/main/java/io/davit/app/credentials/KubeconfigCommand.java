package io.davit.app.credentials;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.model.name.Names;
import io.davit.pki.CertificateDirectory;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.pki.KubeconfigFile;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit kubeconfig}: issues a kubeconfig for a user or a service account. */
@Command(
        name = "kubeconfig",
        description = "Writes a kubeconfig for another user, or for a service account.",
        footer = {
            "",
            "For example: davit kubeconfig --user jane --role edit --namespace shop",
            "A user's certificate cannot be revoked: to withdraw access, delete the role binding.",
            "The permissions of its groups remain until it expires.",
            "To revoke the tokens of a service account, delete the account."
        },
        mixinStandardHelpOptions = true)
public final class KubeconfigCommand implements Callable<Integer> {

    /** The bounds of {@code expirationSeconds} that certificates and tokens have in common. */
    private static final Duration MIN_VALIDITY = Duration.ofMinutes(10);

    private static final Duration MAX_VALIDITY = Duration.ofSeconds(Integer.MAX_VALUE);
    private static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

    @Option(names = "--user", paramLabel = "NAME", description = "The user, who gets a client certificate.")
    private @Nullable String user;

    @Option(
            names = "--service-account",
            paramLabel = "NAME",
            description = "The service account in --namespace, which gets a token. It is created if it is missing.")
    private @Nullable String serviceAccount;

    @Option(names = "--group", paramLabel = "NAME", description = "A group of the user; repeatable.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--role",
            paramLabel = "NAME",
            description = "Grants a ClusterRole such as view, edit or admin, or a Role in the namespace.")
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

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            description = "How long the credentials are valid, unless the server shortens it (default: 365d).")
    private @Nullable String duration;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Uses this data directory's kubeconfig, and signs certificates with its CA instead of the server.")
    private @Nullable Path dataDirectory;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The server URL to write (default: the one in your kubeconfig).")
    private @Nullable URI serverUrl;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        Grantee grantee = grantee();
        Duration validity = validity();
        validateOptions();
        CertificateDirectory localCa = dataDirectory == null
                ? null
                : CertificateDirectory.open(dataDirectory.resolve("pki"), Clock.systemUTC());
        ClientConfig cluster = (dataDirectory == null
                        ? kubeconfig
                        : kubeconfig.withDefaultFile(dataDirectory.resolve("kubeconfig")))
                .loadConfigAndPrintCluster(spec.commandLine().getErr());
        requireVerifiedServer(cluster, localCa);
        try (RawApiClient api = new RawApiClient(cluster)) {
            RoleGrant grant = role == null ? null : RoleGrant.find(api, role, namespace);
            write(
                    cluster,
                    grantee,
                    localCa != null && grantee instanceof Grantee.User(String name, List<String> memberships)
                            ? IssuedCredentials.of(localCa.issue(name, memberships))
                            : new CredentialRequests(api, validity).issue(grantee));
            if (grant != null) {
                String binding = grant.grantTo(api, grantee);
                print(grantee.userName() + " " + grant.describe(binding));
            }
        }
        return ExitCode.OK;
    }

    private Grantee grantee() {
        if (user != null && serviceAccount == null) {
            rejectIf(
                    user.isBlank() || groups.stream().anyMatch(String::isBlank),
                    "--user and --group must not be empty");
            rejectIf(user.equals(Keyring.ADMINISTRATOR), "the administrator already has a kubeconfig");
            return new Grantee.User(user, groups);
        }
        if (user != null || serviceAccount == null) {
            throw usageError("specify either --user or --service-account");
        }
        if (namespace == null) {
            throw usageError("--service-account needs --namespace");
        }
        rejectIf(!groups.isEmpty(), "--group does not apply to a service account");
        rejectIf(
                !Names.dns1123Subdomain(serviceAccount).isEmpty(),
                "--service-account must be the name of an object, such as ci, not " + serviceAccount);
        return new Grantee.ServiceAccount(namespace, serviceAccount);
    }

    private Duration validity() {
        if (duration == null) {
            return DEFAULT_VALIDITY;
        }
        rejectIf(
                dataDirectory != null && user != null,
                "a certificate from --data is valid for a year: omit --duration or --data");
        Duration validity = DurationFlag.parse(spec, "--duration", duration, Duration.ZERO);
        rejectIf(
                validity.compareTo(MIN_VALIDITY) < 0 || validity.compareTo(MAX_VALIDITY) > 0,
                "--duration must be between 10m and %dd, not %s".formatted(MAX_VALIDITY.toDays(), duration));
        return validity;
    }

    private void validateOptions() {
        rejectIf(
                serverUrl != null && (!"https".equals(serverUrl.getScheme()) || serverUrl.getHost() == null),
                "--server must be a URL such as https://192.0.2.7:6443, not " + serverUrl);
        rejectIf(
                namespace != null && !Names.dns1123Label(namespace).isEmpty(),
                "--namespace must be the name of a namespace, not " + namespace);
    }

    private void rejectIf(boolean invalid, String message) {
        if (invalid) {
            throw usageError(message);
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** The new kubeconfig trusts what the caller's does. */
    private void requireVerifiedServer(ClientConfig cluster, @Nullable CertificateDirectory localCa) {
        if (cluster.insecure()) {
            throw new CommandException("your kubeconfig has insecure-skip-tls-verify: use one with the server's CA");
        }
        if (localCa == null) {
            return;
        }
        X509Certificate ca = localCa.certificate("ca");
        if (cluster.caCertificates().stream()
                .noneMatch(each -> each.getPublicKey().equals(ca.getPublicKey()))) {
            throw new CommandException("the kubeconfig belongs to a different server than " + dataDirectory
                    + ": specify a matching --kubeconfig or --data");
        }
    }

    private void write(ClientConfig cluster, Grantee grantee, IssuedCredentials credentials) {
        Path file = outputFile == null
                ? Path.of(grantee.name().replaceAll("[^A-Za-z0-9._@-]", "-") + ".kubeconfig")
                : outputFile;
        URI proxy = cluster.proxyUrl();
        new KubeconfigFile(
                        serverUrl == null ? cluster.server() : serverUrl,
                        cluster.caCertificates(),
                        cluster.tlsServerName(),
                        proxy == null ? "" : proxy.getScheme() + "://" + proxy.getHost() + ":" + proxy.getPort(),
                        credentials.user(),
                        namespace == null ? "default" : namespace)
                .writeTo(file);
        print("Wrote " + file + " for " + grantee.userName() + ", valid until " + credentials.expiry());
        if (proxy != null && proxy.getRawUserInfo() != null) {
            print("Its proxy-url omits your own user name and password for the proxy.");
        }
        print(Kubeconfig.export(file.toAbsolutePath().normalize()));
    }

    private void print(String line) {
        PrintWriter writer = spec.commandLine().getOut();
        writer.println(line);
        writer.flush();
    }
}

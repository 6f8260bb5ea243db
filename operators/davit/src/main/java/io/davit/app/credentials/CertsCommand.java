package io.davit.app.credentials;

import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.Logging;
import io.davit.pki.CertificateDirectory;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit certs}: lists and renews the certificates in a data directory. */
@Command(
        name = "certs",
        description = "Shows and renews the certificates of a data directory.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "list|renew|etcd")
public final class CertsCommand implements Runnable {

    private static final String ROW_FORMAT = "%-23s %-28s %-21s %s";

    /** The name of the service account signing key, which has no certificate. */
    private static final String SERVICE_ACCOUNT_KEY_NAME = "sa";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: list, renew or etcd");
    }

    @Command(
            name = "list",
            description = "Lists the certificates with their subjects and expiry dates.",
            mixinStandardHelpOptions = true)
    void list(
            @Option(names = "--data", paramLabel = "DIR", description = "The data directory (default: .davit).")
                    @Nullable
                    Path data) {
        CertificateDirectory certificates = openPkiDirectory(data);
        print(ROW_FORMAT.formatted("NAME", "OWNER", "VALID UNTIL", "LEFT"));
        certificates.names().forEach(name -> print(formatRow(name, certificates.certificate(name))));
    }

    @Command(
            name = "renew",
            description =
                    "Issues new certificates for the existing keys. The old certificates stay valid until they expire.",
            footer = {
                "",
                "Certificates are renewed automatically 60 days before they expire (the CA two years before), at startup and while the server runs."
            },
            mixinStandardHelpOptions = true)
    void renew(
            @Parameters(
                            arity = "0..*",
                            paramLabel = "NAME",
                            description =
                                    "Names from davit certs list (default: apiserver and admin), or sa to rotate the service account signing key.")
                    @Nullable
                    List<String> names,
            @Option(names = "--data", paramLabel = "DIR", description = "The data directory (default: .davit).")
                    @Nullable
                    Path data) {
        List<String> desired = names == null || names.isEmpty() ? List.of("apiserver", "admin") : names;
        desired.forEach(name -> requireKnownName(name, CertificateDirectory.NAMES));
        CertificateDirectory certificates = openPkiDirectory(data);
        desired.forEach(name -> requireKnownName(name, certificates.names()));
        print(ROW_FORMAT.formatted("NAME", "OWNER", "VALID UNTIL", "LEFT"));
        for (String name : desired) {
            if (name.equals(SERVICE_ACCOUNT_KEY_NAME)) {
                certificates.renewAccountKey();
                print(ROW_FORMAT.formatted(name, "service account tokens", "the next rotation", ""));
            } else {
                print(formatRow(name, certificates.renew(name)));
            }
        }
        print("A running server reloads them within a minute and rewrites the admin kubeconfig.");
    }

    private void requireKnownName(String name, List<String> names) {
        if (!name.equals(SERVICE_ACCOUNT_KEY_NAME) && !names.contains(name)) {
            throw new ParameterException(
                    spec.commandLine().getSubcommands().get("renew"),
                    "unknown certificate \"" + name + "\": must be " + String.join(", ", names) + " or "
                            + SERVICE_ACCOUNT_KEY_NAME);
        }
    }

    @Command(
            name = "etcd",
            description =
                    "Generates server, peer and client certificates for an external etcd, in kubeadm's file layout. Existing ones are renewed.",
            mixinStandardHelpOptions = true)
    void etcd(
            @Option(
                            names = "--host",
                            paramLabel = "HOST",
                            split = ",",
                            description =
                                    "Host names and IP addresses of the etcd servers, in addition to this machine's.")
                    @Nullable
                    List<String> hosts,
            @Option(names = "--data", paramLabel = "DIR", description = "The data directory (default: .davit).")
                    @Nullable
                    Path data) {
        CertificateDirectory certificates = openPkiDirectory(data);
        certificates.makeForEtcd(HostNames.ofThisMachine().and(HostNames.of(hosts == null ? List.of() : hosts)));
        list(data);
    }

    private static CertificateDirectory openPkiDirectory(@Nullable Path data) {
        Logging.setVerbosity(0);
        return CertificateDirectory.open(
                (data == null ? DefaultPaths.DATA_DIRECTORY : data).resolve("pki"), Clock.systemUTC());
    }

    private static String formatRow(String name, X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        long days = Duration.between(Instant.now(), end).toDays();
        return String.format(
                Locale.ROOT, ROW_FORMAT, name, Credential.owner(certificate), end, days < 0 ? "ended" : days + " days");
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}

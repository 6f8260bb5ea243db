package io.davit.app.bench;

import io.davit.admin.client.ClientConfig;
import io.davit.app.cli.CommandException;
import io.davit.bench.BenchOptions;
import io.davit.bench.ClientCredentials;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for the API server that {@code davit bench} compares with Davit. */
final class PeerFlags {

    @Option(
            names = "--peer",
            paramLabel = "URL|KUBECONFIG",
            description =
                    "Runs the same load against this API server in alternating turns, and cleans up afterwards. If given by URL, its certificate is not verified.")
    private @Nullable String urlOrKubeconfig;

    @Option(names = "--token", paramLabel = "TOKEN", description = "The bearer token for the peer.")
    private String token = "";

    @Option(names = "--client-certificate", paramLabel = "FILE", description = "The client certificate for the peer.")
    private @Nullable Path certificateFile;

    @Option(names = "--client-key", paramLabel = "FILE", description = "The private key for --client-certificate.")
    private @Nullable Path keyFile;

    @Option(
            names = "--peer-process",
            paramLabel = "PID",
            split = ",",
            description = "The peer's local process IDs, for measuring its CPU time and memory.")
    private List<Long> pids = List.of();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    BenchOptions.@Nullable Peer toPeer() {
        if (urlOrKubeconfig == null) {
            return null;
        }
        if (!urlOrKubeconfig.contains("://")) {
            ClientConfig clientConfig = ClientConfig.readUserKubeconfig(Path.of(urlOrKubeconfig));
            requireDirectConnection(clientConfig);
            String caData =
                    clientConfig.insecure() || clientConfig.caCertificates().isEmpty()
                            ? null
                            : Pem.certificates(clientConfig.caCertificates());
            return new BenchOptions.Peer(
                    clientConfig.server(),
                    new ClientCredentials(clientConfig.token(), clientConfig.credential(), caData),
                    pids);
        }
        if (token.isEmpty() && certificateFile == null && keyFile == null) {
            throw new ParameterException(
                    spec.commandLine(), "--peer needs --token, or --client-certificate and --client-key");
        }
        return new BenchOptions.Peer(
                parseUrl(urlOrKubeconfig), new ClientCredentials(token, loadClientCredential(), null), pids);
    }

    /** The load generator has its own HTTP client. */
    private void requireDirectConnection(ClientConfig config) {
        boolean basic = config.token().isEmpty() && config.headers().containsKey("Authorization");
        if (config.impersonates()
                || config.proxyUrl() != null
                || !config.tlsServerName().isEmpty()
                || basic) {
            throw new CommandException("the kubeconfig " + urlOrKubeconfig
                    + " has as, proxy-url, tls-server-name or a password, which the benchmark does not support");
        }
    }

    private URI parseUrl(String text) {
        try {
            return URI.create(text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "--peer: " + text + " is not a URL such as https://127.0.0.1:6443", e);
        }
    }

    private @Nullable Credential loadClientCredential() {
        if (certificateFile == null && keyFile == null) {
            return null;
        }
        if (certificateFile == null || keyFile == null) {
            throw new ParameterException(
                    spec.commandLine(), "--client-certificate and --client-key must be specified together");
        }
        try {
            return Credential.fromPem(Files.readAllBytes(certificateFile), Files.readAllBytes(keyFile));
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandException("cannot use " + certificateFile + " with " + keyFile + ": " + e.getMessage(), e);
        }
    }
}

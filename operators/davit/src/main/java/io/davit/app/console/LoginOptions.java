package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.app.cli.CommandException;
import io.davit.console.IdentityProvider;
import io.davit.console.oidc.OidcProvider;
import io.davit.console.oidc.OidcSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit console} options for OpenID Connect login. */
final class LoginOptions {

    @Option(
            names = "--oidc-issuer-url",
            paramLabel = "URL",
            description = "Signs users in with this OpenID Connect issuer, instead of using the kubeconfig's user.")
    private String issuer = "";

    @Option(
            names = "--oidc-client-id",
            paramLabel = "ID",
            description = "The console's client ID, which the cluster must accept as an audience.")
    private String clientId = "";

    @Option(
            names = "--oidc-client-secret-file",
            paramLabel = "FILE",
            description = "The file that contains the client's secret (default: none, for a public client).")
    private @Nullable Path clientSecretFile;

    @Option(
            names = "--oidc-ca-file",
            paramLabel = "FILE",
            description = "The CA certificate for verifying the issuer (default: the system trust store).")
    private @Nullable Path caFile;

    @Option(
            names = "--oidc-scopes",
            paramLabel = "SCOPE",
            split = ",",
            description =
                    "The scopes to request besides openid (default: profile, email, groups and offline_access, if supported).")
    private List<String> scopes = List.of();

    @Option(
            names = "--oidc-logout",
            description = "Also ends the user's session at the issuer when the user signs out of the console.")
    private boolean logout;

    boolean isConfigured() {
        return !issuer.isEmpty()
                || !clientId.isEmpty()
                || clientSecretFile != null
                || caFile != null
                || !scopes.isEmpty()
                || logout;
    }

    /** Checks the options and that the issuer responds. */
    IdentityProvider createIdentityProvider(ClientConfig cluster) {
        if (issuer.isEmpty() || clientId.isEmpty()) {
            throw new CommandException("OpenID Connect login requires both --oidc-issuer-url and --oidc-client-id");
        }
        if (!cluster.server().getScheme().equals("https")) {
            throw new CommandException(
                    "OpenID Connect login requires an https server, so that ID tokens are encrypted, not "
                            + cluster.server());
        }
        OidcSettings settings = new OidcSettings(
                issuer,
                clientId,
                OidcClientOptionParser.readSecret("--oidc-client-secret-file", clientSecretFile),
                OidcClientOptionParser.validateScopes("--oidc-scopes", scopes),
                logout);
        List<TrustedIssuer> issuers = List.of(discoverIssuer());
        return new ClusterVerifyingIdentityProvider(
                new OidcProvider(settings, () -> issuers, Clock.systemUTC()), settings, cluster);
    }

    private TrustedIssuer discoverIssuer() {
        String caData = caFile == null ? "" : TextFiles.read("--oidc-ca-file", caFile);
        try {
            TrustedIssuer trusted = TrustedIssuer.of(issuer, clientId, caData, Clock.systemUTC());
            trusted.fetchDiscoveryDocument();
            return trusted;
        } catch (ConfigurationException | IOException e) {
            throw new CommandException("the --oidc options cannot be used: " + e.getMessage(), e);
        }
    }
}

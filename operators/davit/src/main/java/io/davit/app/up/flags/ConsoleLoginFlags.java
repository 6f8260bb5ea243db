package io.davit.app.up.flags;

import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.app.cli.CommandException;
import io.davit.app.console.OidcClientOptionParser;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.console.oidc.OidcSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} options for OpenID Connect login to the console. */
@OptionGroup(Heading.AUTHENTICATION)
final class ConsoleLoginFlags {

    @Option(
            names = "--console-oidc-client-id",
            paramLabel = "ID",
            description =
                    "Enables OpenID Connect login to the console as this client, an audience of a configured issuer.")
    private String clientId = "";

    @Option(
            names = "--console-oidc-client-secret-file",
            paramLabel = "FILE",
            description = "The file that contains the client's secret (default: none, for a public client).")
    private @Nullable Path clientSecretFile;

    @Option(
            names = "--console-oidc-issuer-url",
            paramLabel = "URL",
            description = "The issuer to sign in with, if several have the client ID as an audience.")
    private String issuer = "";

    @Option(
            names = "--console-oidc-scopes",
            paramLabel = "SCOPE",
            split = ",",
            description =
                    "The scopes to request besides openid (default: profile, email, groups and offline_access, if supported).")
    private List<String> scopes = List.of();

    @Option(
            names = "--console-oidc-logout",
            description = "Also ends the user's session at the issuer when the user signs out of the console.")
    private boolean logout;

    boolean isConfigured() {
        return !clientId.isEmpty() || clientSecretFile != null || !issuer.isEmpty() || !scopes.isEmpty() || logout;
    }

    /** @param issuers the issuers whose tokens the server accepts */
    OidcSettings toOidcSettings(List<TrustedIssuer> issuers) {
        if (clientId.isEmpty()) {
            throw new CommandException("the --console-oidc options require --console-oidc-client-id");
        }
        return new OidcSettings(
                selectIssuer(issuers),
                clientId,
                OidcClientOptionParser.readSecret("--console-oidc-client-secret-file", clientSecretFile),
                OidcClientOptionParser.validateScopes("--console-oidc-scopes", scopes),
                logout);
    }

    private String selectIssuer(List<TrustedIssuer> issuers) {
        if (issuers.isEmpty()) {
            throw new CommandException(
                    "--console-oidc-client-id requires an issuer: set --oidc-issuer-url or --authentication-config");
        }
        List<TrustedIssuer> named = issuers.stream()
                .filter(each -> issuer.isEmpty() || each.url().equals(issuer))
                .toList();
        if (named.isEmpty()) {
            throw new CommandException("--console-oidc-issuer-url must be one of the configured issuers ("
                    + formatIssuerUrls(issuers) + "), not " + issuer);
        }
        List<TrustedIssuer> matching = named.stream()
                .filter(each -> each.audiences().contains(clientId))
                .toList();
        if (matching.isEmpty()) {
            throw new CommandException(
                    "--console-oidc-client-id " + clientId + " is not an audience of " + formatIssuerUrls(named)
                            + ", so the server would reject its ID tokens: use the value of --oidc-client-id, or add it to"
                            + " the issuer's audiences in --authentication-config");
        }
        if (matching.size() > 1) {
            throw new CommandException("several issuers have the audience " + clientId + " ("
                    + formatIssuerUrls(matching) + "): select one with --console-oidc-issuer-url");
        }
        return matching.getFirst().url();
    }

    private static String formatIssuerUrls(List<TrustedIssuer> issuers) {
        return String.join(", ", issuers.stream().map(TrustedIssuer::url).toList());
    }
}

package io.davit.app.up.flags;

import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.jwt.OidcIssuerSettings;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** kube-apiserver's legacy {@code --oidc-*} flags, which configure a single issuer. */
@OptionGroup(Heading.AUTHENTICATION)
final class OidcOptions {

    @Option(
            names = "--oidc-issuer-url",
            paramLabel = "URL",
            description =
                    "Accepts ID tokens from this OpenID Connect issuer; --authentication-config offers more settings.")
    private String issuerUrl = "";

    @Option(
            names = "--oidc-client-id",
            paramLabel = "ID",
            description = "The client ID that tokens must be issued for.")
    private String clientId = "";

    @Option(
            names = "--oidc-ca-file",
            paramLabel = "FILE",
            description = "The CA certificate for verifying the issuer (default: the system trust store).")
    private @Nullable Path caFile;

    @Option(
            names = "--oidc-username-claim",
            paramLabel = "CLAIM",
            description = "The JWT claim to use as the user name (default: sub).")
    private String usernameClaim = "sub";

    @Option(
            names = "--oidc-username-prefix",
            paramLabel = "PREFIX",
            description =
                    "The prefix for user names; - disables it (default: the issuer URL and #, or none for the email claim).")
    private String usernamePrefix = "";

    @Option(
            names = "--oidc-groups-claim",
            paramLabel = "CLAIM",
            description = "The JWT claim to use as the user's groups.")
    private String groupsClaim = "";

    @Option(names = "--oidc-groups-prefix", paramLabel = "PREFIX", description = "The prefix for group names.")
    private String groupsPrefix = "";

    @Option(
            names = "--oidc-required-claim",
            paramLabel = "CLAIM=VALUE",
            description = "A claim and value that tokens must contain; repeatable.")
    private Map<String, String> requiredClaims = new LinkedHashMap<>();

    boolean isConfigured() {
        return !issuerUrl.isEmpty() || !clientId.isEmpty();
    }

    /** Returns the equivalent AuthenticationConfiguration. */
    String toConfigurationJson() {
        if (issuerUrl.isEmpty() || clientId.isEmpty()) {
            throw new CommandException("--oidc-issuer-url and --oidc-client-id must be specified together");
        }
        return new OidcIssuerSettings(
                        issuerUrl,
                        clientId,
                        caFile == null ? null : TextFiles.read("--oidc-ca-file", caFile),
                        usernameClaim,
                        usernamePrefix,
                        groupsClaim,
                        groupsPrefix,
                        requiredClaims)
                .toConfigurationJson();
    }
}

package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.files.TokenFile;
import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.StaticToken;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.server.ServerAddresses;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code davit up} options for listening addresses and authentication, named after kube-apiserver's flags. */
public final class AccessOptions {

    @OptionGroup(Heading.SERVING)
    @Option(
            names = "--bind-address",
            paramLabel = "IP",
            description = "The IP address to listen on; 0.0.0.0 is all interfaces (default: 127.0.0.1).")
    private String bindAddress = "127.0.0.1";

    @OptionGroup(Heading.SERVING)
    @Option(
            names = "--advertise-address",
            paramLabel = "IP",
            description = "The IP address to advertise to other machines (default: --bind-address).")
    private @Nullable String advertiseAddress;

    @OptionGroup(Heading.SERVING)
    @Option(
            names = "--tls-san",
            paramLabel = "HOST",
            split = ",",
            description = "Extra host names and IP addresses for the serving certificate, such as a load balancer's.")
    private List<String> alternativeNames = List.of();

    @OptionGroup(Heading.SERVING)
    @Option(
            names = "--control-plane-endpoint",
            paramLabel = "HOST[:PORT]",
            description =
                    "The address that kubelets and kube-proxy connect to, such as a load balancer's (default: --advertise-address).")
    private @Nullable String controlPlaneEndpoint;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--anonymous-auth",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description = "Allows requests without credentials, as system:anonymous (default: true).")
    private @Nullable Boolean anonymousAuth;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--token-auth-file",
            paramLabel = "FILE",
            description =
                    "A static token file, one bearer token per line: token,user,uid[,\"group1,group2\"], as for kube-apiserver.")
    private @Nullable Path tokenFile;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--enable-bootstrap-token-auth",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description =
                    "Lets new nodes authenticate with Secrets of type bootstrap.kubernetes.io/token (default: false).")
    private boolean bootstrapTokenAuth;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--authentication-config",
            paramLabel = "FILE",
            description = "An AuthenticationConfiguration: JWT issuers, and the paths that allow anonymous requests.")
    private @Nullable Path authenticationConfigFile;

    @Mixin
    private OidcOptions oidcOptions = new OidcOptions();

    @Mixin
    private TokenWebhookOptions tokenWebhookOptions = new TokenWebhookOptions();

    @Mixin
    private ProxyOptions proxyOptions = new ProxyOptions();

    @Mixin
    private AuthorizationFlags authorizationFlags = new AuthorizationFlags();

    private @Nullable ReloadingJwtAuthenticator activeJwtAuthenticator;

    public String bindAddress() {
        return bindAddress;
    }

    public ServerAddresses serverAddresses() {
        ServerAddresses addresses =
                ServerAddresses.of(bindAddress, advertiseAddress).withAlternativeNames(alternativeNames);
        return controlPlaneEndpoint == null ? addresses : addresses.withEndpoint(controlPlaneEndpoint);
    }

    /** Returns the server settings. Files are read here, so that errors are reported before anything is opened. */
    public UnaryOperator<DavitServerOptions> toCustomizer() {
        List<StaticToken> staticTokens = tokenFile == null ? List.of() : TokenFile.read(tokenFile);
        TrustedProxies proxies = proxyOptions.toTrustedProxies();
        List<Authenticator> authenticators = new ArrayList<>();
        ReloadingJwtAuthenticator authenticator = createJwtAuthenticator();
        activeJwtAuthenticator = authenticator;
        if (authenticator != null) {
            authenticators.add(authenticator);
        }
        authenticators.addAll(tokenWebhookOptions.createAuthenticators());
        Authorization authorizers = authorizationFlags.toAuthorization();
        return options -> {
            List<StaticToken> all = new ArrayList<>(options.tokens());
            all.addAll(staticTokens);
            DavitServerOptions customized =
                    options.withTokens(all).withAuthenticators(authenticators).withAuthorization(authorizers);
            customized = bootstrapTokenAuth ? customized.withBootstrapTokens() : customized;
            customized = proxies == null ? customized : customized.withProxies(proxies);
            if (anonymousAuth != null) {
                boolean allowed = anonymousAuth;
                return customized.withAnonymousPaths(path -> allowed);
            }
            return authenticator == null ? customized : customized.withAnonymousPaths(authenticator::allowsAnonymous);
        };
    }

    /** Returns the issuers whose tokens the server currently accepts. Call {@link #toCustomizer} first. */
    public List<TrustedIssuer> issuers() {
        return activeJwtAuthenticator == null ? List.of() : activeJwtAuthenticator.issuers();
    }

    private @Nullable ReloadingJwtAuthenticator createJwtAuthenticator() {
        if (authenticationConfigFile == null) {
            return oidcOptions.isConfigured()
                    ? watchConfiguration("the --oidc options", oidcOptions::toConfigurationJson)
                    : null;
        }
        if (oidcOptions.isConfigured()) {
            throw new CommandException(
                    "--authentication-config and --oidc-issuer-url are mutually exclusive: configure the issuer in the file");
        }
        Path file = authenticationConfigFile;
        ReloadingJwtAuthenticator authenticator = watchConfiguration(
                "the authentication configuration " + file,
                () -> TextFiles.read("the authentication configuration", file));
        if (anonymousAuth != null && authenticator.configuresAnonymous()) {
            authenticator.close();
            throw new CommandException("--anonymous-auth and \"anonymous\" in " + file + " are mutually exclusive");
        }
        return authenticator;
    }

    private static ReloadingJwtAuthenticator watchConfiguration(String description, Supplier<String> text) {
        try {
            return ReloadingJwtAuthenticator.start(text, Clock.systemUTC());
        } catch (ConfigurationException e) {
            throw new CommandException(description + " cannot be used: " + e.getMessage(), e);
        }
    }
}

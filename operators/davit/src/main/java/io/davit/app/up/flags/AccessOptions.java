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
    private @Nullable String endpoint;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--anonymous-auth",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description = "Allows requests without credentials, as system:anonymous (default: true).")
    private @Nullable Boolean anonymous;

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
    private boolean bootstrapTokens;

    @OptionGroup(Heading.AUTHENTICATION)
    @Option(
            names = "--authentication-config",
            paramLabel = "FILE",
            description = "An AuthenticationConfiguration: JWT issuers, and the paths that allow anonymous requests.")
    private @Nullable Path configuration;

    @Mixin
    private OidcOptions oidc = new OidcOptions();

    @Mixin
    private TokenWebhookOptions webhook = new TokenWebhookOptions();

    @Mixin
    private ProxyOptions proxy = new ProxyOptions();

    @Mixin
    private AuthorizationFlags authorization = new AuthorizationFlags();

    private @Nullable ReloadingJwtAuthenticator jwt;

    public String bindAddress() {
        return bindAddress;
    }

    public ServerAddresses serverAddresses() {
        ServerAddresses addresses =
                ServerAddresses.of(bindAddress, advertiseAddress).withAlternativeNames(alternativeNames);
        return endpoint == null ? addresses : addresses.withEndpoint(endpoint);
    }

    /** Returns the server settings. Files are read here, so that errors are reported before anything is opened. */
    public UnaryOperator<DavitServerOptions> settings() {
        List<StaticToken> staticTokens = tokenFile == null ? List.of() : TokenFile.read(tokenFile);
        TrustedProxies proxies = proxy.proxies();
        List<Authenticator> others = new ArrayList<>();
        ReloadingJwtAuthenticator users = jwtAuthenticator();
        jwt = users;
        if (users != null) {
            others.add(users);
        }
        others.addAll(webhook.authenticators());
        Authorization authorizers = authorization.read();
        return options -> {
            List<StaticToken> all = new ArrayList<>(options.tokens());
            all.addAll(staticTokens);
            DavitServerOptions with =
                    options.withTokens(all).withAuthenticators(others).withAuthorization(authorizers);
            with = bootstrapTokens ? with.withBootstrapTokens() : with;
            with = proxies == null ? with : with.withProxies(proxies);
            if (anonymous != null) {
                boolean allowed = anonymous;
                return with.withAnonymousPaths(path -> allowed);
            }
            return users == null ? with : with.withAnonymousPaths(users::allowsAnonymous);
        };
    }

    /** Returns the issuers whose tokens the server currently accepts. Call {@link #settings} first. */
    public List<TrustedIssuer> issuers() {
        return jwt == null ? List.of() : jwt.issuers();
    }

    private @Nullable ReloadingJwtAuthenticator jwtAuthenticator() {
        if (configuration == null) {
            return oidc.isConfigured() ? watchFile("the --oidc options", oidc::configuration) : null;
        }
        if (oidc.isConfigured()) {
            throw new CommandException(
                    "--authentication-config and --oidc-issuer-url are mutually exclusive: configure the issuer in the file");
        }
        Path file = configuration;
        ReloadingJwtAuthenticator users = watchFile(
                "the authentication configuration " + file,
                () -> TextFiles.read("the authentication configuration", file));
        if (anonymous != null && users.configuresAnonymous()) {
            users.close();
            throw new CommandException("--anonymous-auth and \"anonymous\" in " + file + " are mutually exclusive");
        }
        return users;
    }

    private static ReloadingJwtAuthenticator watchFile(String description, Supplier<String> text) {
        try {
            return ReloadingJwtAuthenticator.watch(text, Clock.systemUTC());
        } catch (ConfigurationException e) {
            throw new CommandException(description + " cannot be used: " + e.getMessage(), e);
        }
    }
}

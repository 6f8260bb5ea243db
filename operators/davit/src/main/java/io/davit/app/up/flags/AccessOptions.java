package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.SavedText;
import io.davit.apiserver.files.TokenFile;
import io.davit.apiserver.jwt.ConfiguredUsers;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.StaticToken;
import io.davit.app.cli.Problem;
import io.davit.app.server.Reach;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code davit up} that say who can reach the server, and whom it lets in. They are named as kube-apiserver's. */
public final class AccessOptions {

    @Option(
            names = "--bind-address",
            paramLabel = "IP",
            description = "The address to listen on; 0.0.0.0 is all of this machine (default: 127.0.0.1).")
    private String bind = "127.0.0.1";

    @Option(
            names = "--advertise-address",
            paramLabel = "IP",
            description = "The address that other machines use (default: --bind-address).")
    private @Nullable String advertised;

    @Option(
            names = "--tls-san",
            paramLabel = "HOST",
            split = ",",
            description = "Further names and addresses for the server's certificate, such as a load balancer's.")
    private List<String> others = List.of();

    @Option(
            names = "--anonymous-auth",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description = "Whether clients without credentials are let in, as system:anonymous (default: true).")
    private @Nullable Boolean anonymous;

    @Option(
            names = "--token-auth-file",
            paramLabel = "FILE",
            description =
                    "Bearer tokens, a line each: token,user,uid[,\"group1,group2\"], as kube-apiserver reads them.")
    private @Nullable Path tokens;

    @Option(
            names = "--enable-bootstrap-token-auth",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description =
                    "Whether Secrets of the type bootstrap.kubernetes.io/token let in new nodes (default: false).")
    private boolean bootstrapTokens;

    @Option(
            names = "--authentication-config",
            paramLabel = "FILE",
            description = "An AuthenticationConfiguration: issuers of tokens, and what anonymous users may ask for.")
    private @Nullable Path configuration;

    @Mixin
    private OidcOptions oidc = new OidcOptions();

    @Mixin
    private TokenWebhookOptions webhook = new TokenWebhookOptions();

    @Mixin
    private ProxyOptions proxy = new ProxyOptions();

    @Mixin
    private AuthorizationFlags authorization = new AuthorizationFlags();

    public String bindAddress() {
        return bind;
    }

    public Reach reach() {
        return Reach.of(bind, advertised).behind(others);
    }

    /** What they say to the server. Files are read here, so that mistakes in them are told before anything is opened. */
    public UnaryOperator<DavitServerOptions> settings() {
        List<StaticToken> known = tokens == null ? List.of() : TokenFile.read(tokens);
        TrustedProxies proxies = proxy.proxies();
        List<Authenticator> others = new ArrayList<>();
        ConfiguredUsers users = configuredUsers();
        if (users != null) {
            others.add(users);
        }
        others.addAll(webhook.authenticators());
        Authorization authorizers = authorization.read();
        return options -> {
            List<StaticToken> all = new ArrayList<>(options.tokens());
            all.addAll(known);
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

    private @Nullable ConfiguredUsers configuredUsers() {
        if (configuration == null) {
            return oidc.areGiven() ? follow("the --oidc options", oidc::configuration) : null;
        }
        if (oidc.areGiven()) {
            throw new Problem(
                    "--authentication-config and --oidc-issuer-url cannot go together: name the issuer in the file");
        }
        Path file = configuration;
        ConfiguredUsers users = follow(
                "the authentication configuration " + file,
                () -> SavedText.read("the authentication configuration", file));
        if (anonymous != null && users.saysWhoMayBeAnonymous()) {
            users.close();
            throw new Problem("--anonymous-auth and \"anonymous\" in " + file + " cannot go together: leave one out");
        }
        return users;
    }

    private static ConfiguredUsers follow(String what, Supplier<String> text) {
        try {
            return ConfiguredUsers.follow(text, Clock.systemUTC());
        } catch (ConfigurationException e) {
            throw new Problem(what + " cannot be used: " + e.getMessage(), e);
        }
    }
}

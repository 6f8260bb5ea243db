package io.davit.console.starter;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.ServerInternals;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.security.Authenticator;
import io.davit.console.Console;
import io.davit.console.IdentityProvider;
import io.davit.console.oidc.OidcProvider;
import io.davit.console.oidc.OidcSettings;
import io.davit.starter.DavitServerAutoConfiguration;
import io.davit.starter.DavitServerCustomizer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Serves the web console on the port of the application's API server. Each user has only their own permissions there. */
@AutoConfiguration(after = DavitServerAutoConfiguration.class)
@ConditionalOnBean(DavitServerAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "davit.console.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ConsoleProperties.class)
public final class ConsoleAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleAutoConfiguration.class);

    /** Unordered, so it follows the application's customizers, which may replace the authenticators. */
    @Bean
    DavitServerCustomizer davitConsole(
            ConsoleProperties properties,
            ObjectProvider<DavitServer> server,
            ObjectProvider<HostedApplication> application) {
        return options -> Console.addTo(
                options, new ApplicationQueries(server, application), identityProvider(options, properties.oidc()));
    }

    @Bean
    SmartInitializingSingleton davitConsoleAddress(DavitServer server) {
        return () -> ServerInternals.of(server)
                .whenListening(() -> LOG.info("The console is at {}{}", server.url(), Console.PATH));
    }

    /** Returns the provider of {@code davit.server.oidc}, which has one issuer with one audience. */
    private static @Nullable IdentityProvider identityProvider(
            DavitServerOptions options, ConsoleProperties.Oidc oidc) {
        for (Authenticator each : options.authenticators()) {
            if (each instanceof ReloadingJwtAuthenticator tokens) {
                TrustedIssuer issuer = tokens.issuers().getFirst();
                String clientId = issuer.audiences().iterator().next();
                return new OidcProvider(
                        new OidcSettings(issuer.url(), clientId, oidc.clientSecret(), oidc.scopes(), oidc.logout()),
                        tokens::issuers,
                        options.clock());
            }
        }
        return null;
    }
}

package io.davit.app;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.FilterDef;
import org.apache.tomcat.util.descriptor.web.FilterMap;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configuration.OAuth2AuthorizationServerConfiguration;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.authorization.InMemoryOAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2Authorization;
import org.springframework.security.oauth2.server.authorization.OAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2TokenType;
import org.springframework.security.oauth2.server.authorization.client.InMemoryRegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.settings.ClientSettings;
import org.springframework.security.oauth2.server.authorization.settings.TokenSettings;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/**
 * Spring Authorization Server on loopback, with the user {@code jane} in the group {@code dev}. It requires PKCE, and
 * accepts each refresh token once.
 */
final class AuthorizationServer implements AutoCloseable {

    static final String PASSWORD = "janes-password";

    /** Has characters that must be encoded for HTTP Basic. */
    static final String CLIENT_SECRET = "s3cret+of:the/console";

    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private final AnnotationConfigApplicationContext applicationContext = new AnnotationConfigApplicationContext();
    private final Tomcat tomcat = new Tomcat();
    private final List<String> idTokenGrants = new CopyOnWriteArrayList<>();
    private volatile Consumer<JwtClaimsSet.Builder> claimsCustomizer = _ -> {};
    private volatile String unavailablePath = "";
    private volatile String lastAuthorizationId = "";

    AuthorizationServer(Path directory) throws IOException, LifecycleException {
        applicationContext.registerBean(AuthorizationServer.class, () -> this, bean -> bean.setDestroyMethodName(""));
        applicationContext.register(Security.class);
        applicationContext.refresh();
        tomcat.setSilent(true);
        tomcat.setBaseDir(directory.resolve("tomcat").toString());
        tomcat.setConnector(createTlsConnector(directory));
        Context context = tomcat.addContext("", null);
        Tomcat.addServlet(context, "none", new HttpServlet() {}).addMapping("/");
        FilterDef filter = new FilterDef();
        filter.setFilterName("security");
        Filter security = applicationContext.getBean("springSecurityFilterChain", Filter.class);
        filter.setFilter((request, response, chain) -> {
            if (((HttpServletRequest) request).getRequestURI().equals(unavailablePath)) {
                ((HttpServletResponse) response).sendError(503);
            } else {
                security.doFilter(request, response, chain);
            }
        });
        context.addFilterDef(filter);
        FilterMap everything = new FilterMap();
        everything.setFilterName("security");
        everything.addURLPattern("/*");
        context.addFilterMap(everything);
        tomcat.start();
    }

    String url() {
        return "https://127.0.0.1:" + tomcat.getConnector().getLocalPort();
    }

    X509Certificate caCertificate() {
        return keyring.authority();
    }

    /** Registers the console at a URL as a client. Secrets must be unique; an empty one is a public client. */
    void registerClient(String id, String secret, String console) {
        applicationContext.getBean(RegisteredClientRepository.class).save(newRegisteredClient(id, secret, console));
    }

    /** Changes the claims of ID tokens from now on. */
    void customizeIdTokenClaims(Consumer<JwtClaimsSet.Builder> customizer) {
        claimsCustomizer = customizer;
    }

    /** Responds with 503 at a path from now on; empty for none. */
    void setUnavailablePath(String path) {
        unavailablePath = path;
    }

    /** Returns the grant type of each ID token that was issued. */
    List<String> idTokenGrants() {
        return idTokenGrants;
    }

    boolean isLastRefreshTokenRevoked() {
        return Objects.requireNonNull(lastAuthorization().getRefreshToken()).isInvalidated();
    }

    /** Forgets the last login, as when an administrator disables the user. */
    void removeLastAuthorization() {
        applicationContext.getBean(OAuth2AuthorizationService.class).remove(lastAuthorization());
    }

    @Override
    public void close() throws LifecycleException {
        try (applicationContext) {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private OAuth2Authorization lastAuthorization() {
        return Objects.requireNonNull(
                applicationContext.getBean(OAuth2AuthorizationService.class).findById(lastAuthorizationId));
    }

    private void onTokenIssued(JwtEncodingContext token) {
        if (!token.getTokenType().equals(OAuth2TokenType.ACCESS_TOKEN)) {
            lastAuthorizationId =
                    Objects.requireNonNull(token.getAuthorization()).getId();
            idTokenGrants.add(
                    Objects.requireNonNull(token.getAuthorizationGrantType()).getValue());
            claimsCustomizer.accept(token.getClaims().claim("groups", new ArrayList<>(List.of("dev"))));
        }
    }

    private Connector createTlsConnector(Path directory) throws IOException {
        SSLHostConfig tls = new SSLHostConfig();
        SSLHostConfigCertificate certificate =
                new SSLHostConfigCertificate(tls, SSLHostConfigCertificate.Type.UNDEFINED);
        certificate.setCertificateFile(Files.writeString(
                        directory.resolve("issuer.crt"), keyring.serving().certificatePem())
                .toString());
        certificate.setCertificateKeyFile(Files.writeString(
                        directory.resolve("issuer.key"), keyring.serving().keyPem())
                .toString());
        tls.addCertificate(certificate);
        Connector connector = new Connector();
        connector.setPort(0);
        connector.setScheme("https");
        connector.setSecure(true);
        connector.setProperty("address", "127.0.0.1");
        connector.setProperty("SSLEnabled", "true");
        connector.addSslHostConfig(tls);
        return connector;
    }

    private static RegisteredClient newRegisteredClient(String id, String secret, String console) {
        RegisteredClient.Builder client = RegisteredClient.withId(id)
                .clientId(id)
                .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                .authorizationGrantType(AuthorizationGrantType.REFRESH_TOKEN)
                .scope("openid")
                .redirectUri(console + "callback")
                .postLogoutRedirectUri(console)
                .clientSettings(ClientSettings.builder().requireProofKey(true).build())
                .tokenSettings(TokenSettings.builder().reuseRefreshTokens(false).build());
        return (secret.isEmpty()
                        ? client.clientAuthenticationMethod(ClientAuthenticationMethod.NONE)
                        : client.clientSecret(secret))
                .build();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableWebSecurity
    static class Security {

        @Bean
        SecurityFilterChain chain(HttpSecurity http) {
            return http.oauth2AuthorizationServer(server -> server.oidc(Customizer.withDefaults()))
                    .authorizeHttpRequests(requests -> requests.requestMatchers("/favicon.ico")
                            .permitAll()
                            .anyRequest()
                            .authenticated())
                    .formLogin(Customizer.withDefaults())
                    .build();
        }

        @Bean
        UserDetailsService users() {
            return new InMemoryUserDetailsManager(
                    User.withUsername("jane").password(PASSWORD).build());
        }

        /** Hashing would only slow the tests down. */
        @Bean
        PasswordEncoder plainText() {
            return new PasswordEncoder() {
                @Override
                public String encode(@Nullable CharSequence password) {
                    return String.valueOf(password);
                }

                @Override
                public boolean matches(@Nullable CharSequence password, @Nullable String stored) {
                    return encode(password).equals(stored);
                }
            };
        }

        /** The repository cannot start empty. */
        @Bean
        RegisteredClientRepository clients() {
            return new InMemoryRegisteredClientRepository(newRegisteredClient("unused", "", "https://127.0.0.1/"));
        }

        @Bean
        OAuth2AuthorizationService authorizations() {
            return new InMemoryOAuth2AuthorizationService();
        }

        @Bean
        AuthorizationServerSettings settings() {
            return AuthorizationServerSettings.builder().build();
        }

        @Bean
        JWKSource<SecurityContext> keys() throws JOSEException {
            return new ImmutableJWKSet<>(
                    new JWKSet(new RSAKeyGenerator(2048).keyID("first").generate()));
        }

        @Bean
        JwtDecoder decoder(JWKSource<SecurityContext> keys) {
            return OAuth2AuthorizationServerConfiguration.jwtDecoder(keys);
        }

        @Bean
        OAuth2TokenCustomizer<JwtEncodingContext> customizer(AuthorizationServer server) {
            return server::onTokenIssued;
        }
    }
}

package io.davit.starter;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;

/** Authenticates tokens from a real Spring Authorization Server. */
@Tag("slow")
class RealIssuerTest {

    private static final String CLIENT_PROPERTY_PREFIX =
            "spring.security.oauth2.authorizationserver.client.ship.registration.";

    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());

    @TempDir
    Path tempDir;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(exclude = DavitServerAutoConfiguration.class)
    static class AuthorizationServerConfiguration {

        @Bean
        OAuth2TokenCustomizer<JwtEncodingContext> groups() {
            return token -> token.getClaims().claim("groups", List.of("fleet"));
        }
    }

    @Test
    void authenticatesSpringAuthorizationServerTokens() throws Exception {
        try (ConfigurableApplicationContext login = startAuthorizationServer();
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                        .build();
                Store store = MemoryStore.create()) {
            URI issuer = URI.create("https://127.0.0.1:"
                    + Objects.requireNonNull(((WebServerApplicationContext) login).getWebServer())
                            .getPort());
            ReloadingJwtAuthenticator users =
                    ReloadingJwtAuthenticator.start(() -> authenticationConfigYaml(issuer), Clock.systemUTC());
            try (DavitServer server =
                    DavitServer.start(DavitServerOptions.of(store, keyring).withAuthenticators(List.of(users)))) {
                String token = fetchAccessToken(client, issuer);

                assertThat(whoAmI(client, server, token))
                        .contains("\"username\":\"acme:ship\"")
                        .contains("\"groups\":[\"acme:fleet\",\"system:authenticated\"]");
                assertThat(whoAmI(client, server, token.substring(0, token.length() - 8) + "AAAAAAAA"))
                        .as("with another signature")
                        .contains("\"code\":401");
            }
            Path ca = Files.writeString(tempDir.resolve("ca.crt"), Pem.certificates(List.of(keyring.authority())));
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(DavitServerAutoConfiguration.class, SslAutoConfiguration.class))
                    .withBean(Keyring.class, () -> keyring)
                    .withPropertyValues(
                            "davit.server.port=0",
                            "davit.server.oidc.issuer-uri=" + issuer,
                            "davit.server.oidc.client-id=ship",
                            "davit.server.oidc.groups-claim=groups",
                            "davit.server.oidc.ssl-bundle=issuer",
                            "spring.ssl.bundle.pem.issuer.truststore.certificate=" + ca.toUri())
                    .run(context -> assertThat(whoAmI(
                                    client, context.getBean(DavitServer.class), fetchAccessToken(client, issuer)))
                            .contains("\"oidc:ship\"", "\"oidc:fleet\""));
        }
    }

    private ConfigurableApplicationContext startAuthorizationServer() throws Exception {
        Path certificate = Files.writeString(
                tempDir.resolve("login.crt"), keyring.serving().certificatePem());
        Path key = Files.writeString(
                tempDir.resolve("login.key"), keyring.serving().keyPem());
        SpringApplication login = new SpringApplication(AuthorizationServerConfiguration.class);
        login.setWebApplicationType(WebApplicationType.SERVLET);
        login.setRegisterShutdownHook(false);
        login.setDefaultProperties(Map.of(
                "server.address",
                "127.0.0.1",
                "server.port",
                "0",
                "server.ssl.certificate",
                certificate.toUri().toString(),
                "server.ssl.certificate-private-key",
                key.toUri().toString(),
                CLIENT_PROPERTY_PREFIX + "client-id",
                "ship",
                CLIENT_PROPERTY_PREFIX + "client-secret",
                "{noop}ahoy",
                CLIENT_PROPERTY_PREFIX + "client-authentication-methods",
                "client_secret_basic",
                CLIENT_PROPERTY_PREFIX + "authorization-grant-types",
                "client_credentials"));
        return login.run();
    }

    private String authenticationConfigYaml(URI issuer) {
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer:
                    url: %s
                    audiences: [ship]
                    certificateAuthority: "%s"
                  claimMappings:
                    username: {claim: sub, prefix: "acme:"}
                    groups: {claim: groups, prefix: "acme:"}
                """.formatted(
                        issuer, Pem.certificates(List.of(keyring.authority())).replace("\n", "\\n"));
    }

    private static String fetchAccessToken(HttpClient client, URI issuer) throws Exception {
        String secret = Base64.getEncoder().encodeToString("ship:ahoy".getBytes(StandardCharsets.US_ASCII));
        HttpResponse<byte[]> response = client.send(
                HttpRequest.newBuilder(issuer.resolve("/oauth2/token"))
                        .header("Authorization", "Basic " + secret)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("grant_type=client_credentials"))
                        .build(),
                BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).isEqualTo(200);
        return Json.parse(response.body()).path("access_token").asString();
    }

    private static String whoAmI(HttpClient client, DavitServer server, String token) throws Exception {
        return client.send(
                        HttpRequest.newBuilder(
                                        server.url().resolve("/apis/authentication.k8s.io/v1/selfsubjectreviews"))
                                .header("Authorization", "Bearer " + token)
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString("{}"))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }
}

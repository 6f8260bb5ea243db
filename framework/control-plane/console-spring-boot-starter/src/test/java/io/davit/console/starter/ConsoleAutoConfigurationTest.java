package io.davit.console.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.davit.apiserver.DavitServer;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.starter.DavitServerAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

class ConsoleAutoConfigurationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    SslAutoConfiguration.class, DavitServerAutoConfiguration.class, ConsoleAutoConfiguration.class))
            .withPropertyValues("davit.server.port=0");

    @Test
    void servesThePageButNoDataWithoutASession() {
        runner.run(context -> {
            assertThat(send(context, "GET", "").body()).contains("main.js");
            assertThat(send(context, "GET", "session").body())
                    .contains("\"explains\":false")
                    .doesNotContain("provider");
            assertThat(send(context, "GET", "ask/changes").statusCode()).isEqualTo(401);
        });
    }

    @Test
    void canBeDisabled() {
        runner.withPropertyValues("davit.console.enabled=false")
                .run(context ->
                        assertThat(send(context, "GET", "").statusCode()).isIn(401, 403));
    }

    @Test
    void backsOffWithoutAServer() {
        runner.withPropertyValues("davit.server.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(ConsoleAutoConfiguration.class));
    }

    @Test
    void signsInAtTheProviderThatTheServerTrusts(@TempDir Path directory) throws IOException {
        Keyring keys = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        HttpsServer provider = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trusting(List.of(keys.authority()), keys.serving())));
        String issuer = "https://127.0.0.1:" + provider.getAddress().getPort();
        provider.createContext("/.well-known/openid-configuration", exchange -> {
            byte[] body = """
                    {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
                     "subject_types_supported": ["public"], "response_types_supported": ["code"], "id_token_signing_alg_values_supported": ["RS256"]}
                    """.formatted(issuer).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        provider.start();
        Path ca = Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(keys.authority())));
        try {
            runner.withPropertyValues(
                            "spring.ssl.bundle.pem.login.truststore.certificate=" + ca.toUri(),
                            "davit.server.oidc.ssl-bundle=login",
                            "davit.server.oidc.issuer-uri=" + issuer,
                            "davit.server.oidc.client-id=shop",
                            "davit.console.oidc.scopes=teams")
                    .run(context -> {
                        String response = send(context, "POST", "login").body();
                        assertThat(Json.parse(response).path("location").asString(response))
                                .startsWith(issuer + "/authorize?")
                                .contains("client_id=shop", "teams", "/console/callback");
                    });
        } finally {
            provider.stop(0);
        }
    }

    private static HttpResponse<String> send(ApplicationContext context, String method, String path) {
        DavitServer server = context.getBean(DavitServer.class);
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve("/console/" + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(
                        ClientTls.trusting(List.of(server.options().keyring().authority()), null))
                .build()) {
            return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }
}

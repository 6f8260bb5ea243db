package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HTTP/2 is offered beside HTTP/1.1; its streams don't hold up each other. */
class Http2Test {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private LocalServer server;

    @BeforeEach
    void start() {
        server = LocalServer.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void negotiatesTheProtocol() throws Exception {
        HttpRequest request = server.request("/readyz", "").build();
        try (HttpClient old = HttpClient.newBuilder()
                .sslContext(server.tls())
                .version(Version.HTTP_1_1)
                .build()) {
            assertThat(server.send(request).version()).isEqualTo(Version.HTTP_2);
            assertThat(old.send(request, BodyHandlers.ofString()).version()).isEqualTo(Version.HTTP_1_1);
        }
    }

    @Test
    void preservesTheRawRequestPath() throws Exception {
        assertThat(server.send("GET", CONFIG_MAPS + "?labelSelector=a%3Db&limit=5", "", LocalServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send(server.request("/readyz", "")
                                .header("davit-request-target", CONFIG_MAPS)
                                .build())
                        .body())
                .isEqualTo("ok");
    }

    @Test
    @Tag("e2e")
    void aStalledWatchDoesNotBlockItsConnection() throws Exception {
        write("POST", CONFIG_MAPS, 0);
        try (InputStream stopped = watch();
                BufferedReader read = new BufferedReader(new InputStreamReader(watch(), StandardCharsets.UTF_8))) {
            assertThat(read.readLine()).startsWith("{\"type\":\"ADDED\"");
            for (int i = 1; i <= 40; i++) {
                write("PUT", CONFIG_MAPS + "/big", i);
                assertThat(read.readLine()).contains("\"i\":\"" + i + "\"");
            }
            assertThat(stopped.read()).isEqualTo('{');
        }
    }

    private InputStream watch() throws Exception {
        return server.client()
                .send(
                        server.request(CONFIG_MAPS + "?watch=true", LocalServer.ADMIN_TOKEN)
                                .build(),
                        BodyHandlers.ofInputStream())
                .body();
    }

    private void write(String method, String path, int i) throws Exception {
        String body = "{\"metadata\":{\"name\":\"big\"},\"data\":{\"i\":\"%d\",\"text\":\"%s\"}}"
                .formatted(i, "x".repeat(1_000_000));
        HttpResponse<String> done = server.send(server.request(path, LocalServer.ADMIN_TOKEN)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(20))
                .build());
        assertThat(done.statusCode()).isLessThan(300);
    }
}

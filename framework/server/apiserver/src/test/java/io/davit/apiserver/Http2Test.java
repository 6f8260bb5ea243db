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

/** HTTP/2 is served alongside HTTP/1.1, and its streams do not block each other. */
class Http2Test {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    private TestApiServer server;

    @BeforeEach
    void start() {
        server = TestApiServer.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void negotiatesHttp2OrHttp11() throws Exception {
        HttpRequest request = server.newRequest("/readyz", "").build();
        try (HttpClient old = HttpClient.newBuilder()
                .sslContext(server.sslContext())
                .version(Version.HTTP_1_1)
                .build()) {
            assertThat(server.send(request).version()).isEqualTo(Version.HTTP_2);
            assertThat(old.send(request, BodyHandlers.ofString()).version()).isEqualTo(Version.HTTP_1_1);
        }
    }

    @Test
    void preservesTheRawRequestPath() throws Exception {
        assertThat(server.send("GET", CONFIG_MAPS_PATH + "?labelSelector=a%3Db&limit=5", "", TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send(server.newRequest("/readyz", "")
                                .header("davit-request-target", CONFIG_MAPS_PATH)
                                .build())
                        .body())
                .isEqualTo("ok");
    }

    @Test
    @Tag("e2e")
    void stalledWatchDoesNotBlockOtherStreams() throws Exception {
        writeLargeConfigMap("POST", CONFIG_MAPS_PATH, 0);
        try (InputStream stopped = openWatch();
                BufferedReader read = new BufferedReader(new InputStreamReader(openWatch(), StandardCharsets.UTF_8))) {
            assertThat(read.readLine()).startsWith("{\"type\":\"ADDED\"");
            for (int i = 1; i <= 40; i++) {
                writeLargeConfigMap("PUT", CONFIG_MAPS_PATH + "/big", i);
                assertThat(read.readLine()).contains("\"i\":\"" + i + "\"");
            }
            assertThat(stopped.read()).isEqualTo('{');
        }
    }

    private InputStream openWatch() throws Exception {
        return server.client()
                .send(
                        server.newRequest(CONFIG_MAPS_PATH + "?watch=true", TestApiServer.ADMIN_TOKEN)
                                .build(),
                        BodyHandlers.ofInputStream())
                .body();
    }

    private void writeLargeConfigMap(String method, String path, int i) throws Exception {
        String body = "{\"metadata\":{\"name\":\"big\"},\"data\":{\"i\":\"%d\",\"text\":\"%s\"}}"
                .formatted(i, "x".repeat(1_000_000));
        HttpResponse<String> done = server.send(server.newRequest(path, TestApiServer.ADMIN_TOKEN)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(20))
                .build());
        assertThat(done.statusCode()).isLessThan(300);
    }
}

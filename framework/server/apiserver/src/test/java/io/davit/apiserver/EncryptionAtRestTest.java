package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class EncryptionAtRestTest {

    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String STORED = "/registry/secrets/default/";

    @TempDir
    private Path directory;

    private Path file;
    private LocalServer server;

    @BeforeEach
    void start() throws IOException {
        file = directory.resolve("encryption.yaml");
        configure("{aesgcm: {keys: [" + key(1) + "]}}");
        server = LocalServer.start(options -> options.withEncryption(file));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void configure(String providers) throws IOException {
        Files.writeString(file, """
                {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
                 resources: [{resources: [secrets], providers: [%s]}]}
                """.formatted(providers));
    }

    private static String key(int number) {
        byte[] key = new byte[32];
        key[0] = (byte) number;
        return "{name: key%d, secret: %s}".formatted(number, Base64.getEncoder().encodeToString(key));
    }

    private String storedValue(String name) {
        return new String(server.store().get(STORED + name).orElseThrow().value(), StandardCharsets.UTF_8);
    }

    private static String secret(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"stringData\":{\"password\":\"hush\"}}";
    }

    private ObjectNode send(int code, String method, String path, String body) throws Exception {
        HttpResponse<String> response = server.send(method, path, body, LocalServer.ADMIN_TOKEN);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        return Json.parseObject(response.body().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aNoOpWriteReencryptsWithTheNewKey() throws Exception {
        ObjectNode created = send(201, "POST", SECRETS, secret("one"));
        assertThat(storedValue("one")).startsWith("k8s:enc:aesgcm:v1:key1:");
        assertThat(send(200, "PUT", SECRETS + "/one", created.toString())).isEqualTo(created);

        configure("{aesgcm: {keys: [" + key(2) + ", " + key(1) + "]}}");
        Await.atMost(Duration.ofSeconds(20)).alias("the new key is in use").until(() -> {
            send(200, "PUT", SECRETS + "/one", secret("one"));
            return !storedValue("one").contains(":key1:");
        });

        assertThat(storedValue("one")).startsWith("k8s:enc:aesgcm:v1:key2:");
        String then = "?resourceVersionMatch=Exact&resourceVersion="
                + created.at("/metadata/resourceVersion").asString();
        assertThat(send(200, "GET", SECRETS + "/one" + then, "")).isEqualTo(created);
    }

    @Test
    void anUnreadableObjectIsReportedAndCanBeDeleted() throws Exception {
        send(201, "POST", SECRETS, secret("one"));
        send(201, "POST", SECRETS, secret("two"));
        long revision = server.store().get(STORED + "one").orElseThrow().modRevision();
        byte[] others = server.store().get(STORED + "two").orElseThrow().value();
        server.store().compareAndSet(STORED + "one", revision, others);

        String problem = "unable to transform key \"" + STORED + "one\": the value was modified";
        for (String path : new String[] {SECRETS + "/one", SECRETS, SECRETS + "?labelSelector=a"}) {
            assertThat(send(500, "GET", path, "").get("message").asString()).contains(problem);
        }
        assertThat(send(500, "PUT", SECRETS + "/one", secret("one"))
                        .get("message")
                        .asString())
                .contains(problem);
        assertThat(send(500, "DELETE", SECRETS + "/one", "").get("message").asString())
                .contains(problem);
        send(200, "GET", SECRETS + "/two", "");
        send(200, "PUT", SECRETS + "/two", secret("two"));

        String anyway = "?ignoreStoreReadErrorWithClusterBreakingPotential=true";
        send(400, "DELETE", SECRETS + "/two" + anyway, "");
        send(200, "DELETE", SECRETS + "/one" + anyway, "");

        assertThat(send(200, "GET", SECRETS, "").get("items")).hasSize(1);
    }
}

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

    private static final String SECRETS_PATH = "/api/v1/namespaces/default/secrets";
    private static final String STORAGE_KEY_PREFIX = "/registry/secrets/default/";

    @TempDir
    private Path directory;

    private Path configFile;
    private TestApiServer server;

    @BeforeEach
    void start() throws IOException {
        configFile = directory.resolve("encryption.yaml");
        writeEncryptionConfig("{aesgcm: {keys: [" + keyYaml(1) + "]}}");
        server = TestApiServer.start(options -> options.withEncryption(configFile));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void writeEncryptionConfig(String providers) throws IOException {
        Files.writeString(configFile, """
                {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
                 resources: [{resources: [secrets], providers: [%s]}]}
                """.formatted(providers));
    }

    private static String keyYaml(int number) {
        byte[] key = new byte[32];
        key[0] = (byte) number;
        return "{name: key%d, secret: %s}".formatted(number, Base64.getEncoder().encodeToString(key));
    }

    private String storedValue(String name) {
        return new String(
                server.store().get(STORAGE_KEY_PREFIX + name).orElseThrow().value(), StandardCharsets.UTF_8);
    }

    private static String secretJson(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"stringData\":{\"password\":\"hush\"}}";
    }

    private ObjectNode sendExpecting(int code, String method, String path, String body) throws Exception {
        HttpResponse<String> response = server.send(method, path, body, TestApiServer.ADMIN_TOKEN);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        return Json.parseObject(response.body().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void reencryptsWithRotatedKeyOnNoOpUpdate() throws Exception {
        ObjectNode created = sendExpecting(201, "POST", SECRETS_PATH, secretJson("one"));
        assertThat(storedValue("one")).startsWith("k8s:enc:aesgcm:v1:key1:");
        assertThat(sendExpecting(200, "PUT", SECRETS_PATH + "/one", created.toString()))
                .isEqualTo(created);

        writeEncryptionConfig("{aesgcm: {keys: [" + keyYaml(2) + ", " + keyYaml(1) + "]}}");
        Await.atMost(Duration.ofSeconds(20)).alias("the new key is in use").until(() -> {
            sendExpecting(200, "PUT", SECRETS_PATH + "/one", secretJson("one"));
            return !storedValue("one").contains(":key1:");
        });

        assertThat(storedValue("one")).startsWith("k8s:enc:aesgcm:v1:key2:");
        String exactVersionQuery = "?resourceVersionMatch=Exact&resourceVersion="
                + created.at("/metadata/resourceVersion").asString();
        assertThat(sendExpecting(200, "GET", SECRETS_PATH + "/one" + exactVersionQuery, ""))
                .isEqualTo(created);
    }

    @Test
    void reportsUndecryptableObjectAndAllowsUnsafeDelete() throws Exception {
        sendExpecting(201, "POST", SECRETS_PATH, secretJson("one"));
        sendExpecting(201, "POST", SECRETS_PATH, secretJson("two"));
        long revision =
                server.store().get(STORAGE_KEY_PREFIX + "one").orElseThrow().modRevision();
        byte[] others =
                server.store().get(STORAGE_KEY_PREFIX + "two").orElseThrow().value();
        server.store().compareAndSet(STORAGE_KEY_PREFIX + "one", revision, others);

        String problem = "unable to transform key \"" + STORAGE_KEY_PREFIX + "one\": the value was modified";
        for (String path : new String[] {SECRETS_PATH + "/one", SECRETS_PATH, SECRETS_PATH + "?labelSelector=a"}) {
            assertThat(sendExpecting(500, "GET", path, "").get("message").asString())
                    .contains(problem);
        }
        assertThat(sendExpecting(500, "PUT", SECRETS_PATH + "/one", secretJson("one"))
                        .get("message")
                        .asString())
                .contains(problem);
        assertThat(sendExpecting(500, "DELETE", SECRETS_PATH + "/one", "")
                        .get("message")
                        .asString())
                .contains(problem);
        sendExpecting(200, "GET", SECRETS_PATH + "/two", "");
        sendExpecting(200, "PUT", SECRETS_PATH + "/two", secretJson("two"));

        String ignoreReadErrorQuery = "?ignoreStoreReadErrorWithClusterBreakingPotential=true";
        sendExpecting(400, "DELETE", SECRETS_PATH + "/two" + ignoreReadErrorQuery, "");
        sendExpecting(200, "DELETE", SECRETS_PATH + "/one" + ignoreReadErrorQuery, "");

        assertThat(sendExpecting(200, "GET", SECRETS_PATH, "").get("items")).hasSize(1);
    }
}

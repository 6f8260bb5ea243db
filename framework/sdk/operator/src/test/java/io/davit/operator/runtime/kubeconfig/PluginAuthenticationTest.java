package io.davit.operator.runtime.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class PluginAuthenticationTest {

    private static final Instant EXPIRY = Instant.EPOCH.plusSeconds(3600);

    @AutoClose
    private static final TestServer SERVER = new TestServer();

    private final String validToken = SERVER.config().getOauthToken();
    private volatile Instant now = Instant.EPOCH;
    private ScriptedPlugin plugin;
    private KubeconfigContext context;

    @BeforeEach
    void writeKubeconfig(@TempDir Path directory) throws IOException {
        plugin = new ScriptedPlugin(directory);
        Path file = Files.writeString(
                directory.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: '%s', insecure-skip-tls-verify: true}}]
                users: [{name: u, user: {%s}}]
                """.formatted(SERVER.config().getMasterUrl(), plugin.userYaml()));
        InstantSource time = () -> now;
        context = KubeconfigFiles.read(List.of(file)).resolveContext(null, "", time.withZone(ZoneOffset.UTC));
    }

    private KubernetesClient connectWith(String token) throws IOException {
        plugin.respondWith(token, EXPIRY);
        return Connections.clientBuilder(context.toFabric8Config(unused -> {}), new KubernetesJson())
                .build();
    }

    private static CompletableFuture<Integer> send(KubernetesClient client, int timeoutSeconds) {
        return client.getHttpClient()
                .sendAsync(
                        client.getHttpClient()
                                .newHttpRequestBuilder()
                                .uri(client.getMasterUrl() + "api/v1/namespaces")
                                .timeout(timeoutSeconds, TimeUnit.SECONDS)
                                .build(),
                        String.class)
                .thenApply(HttpResponse::code);
    }

    @Test
    void runsThePluginOnlyAtExpiry() throws IOException {
        try (KubernetesClient client = connectWith(validToken)) {
            now = EXPIRY.minusSeconds(60);
            client.getConfiguration().refresh();
            assertThat(send(client, 60).join()).isEqualTo(200);
            assertThat(plugin.runs()).isOne();

            plugin.respondWith("next", Instant.MAX);
            plugin.setHanging(true);
            now = EXPIRY.minusSeconds(5);
            assertThat(send(client, 60).join()).as("while the plugin hangs").isEqualTo(200);

            plugin.setHanging(false);
            assertThat(context.credentialsAsync().join().token()).isEqualTo("next");
            assertThat(plugin.runs()).isEqualTo(2);
        }
    }

    @Test
    void repeatsRejectedRequestsAfterOneRun() throws IOException {
        try (KubernetesClient client = connectWith("revoked")) {
            plugin.respondWith(validToken, EXPIRY);

            List<CompletableFuture<Integer>> responses = List.of(send(client, 60), send(client, 60), send(client, 60));

            assertThat(responses).extracting(CompletableFuture::join).containsOnly(200);
            assertThat(plugin.runs()).isEqualTo(2);
        }
    }

    @Test
    void reportsTheRejectionIfThePluginOutlastsTheRequest() throws IOException {
        try (KubernetesClient client = connectWith("revoked")) {
            plugin.respondWith(validToken, EXPIRY);
            plugin.setHanging(true);

            assertThat(send(client, 3).join()).isEqualTo(401);

            plugin.setHanging(false);
            assertThat(send(client, 60).join()).isEqualTo(200);
        }
    }
}

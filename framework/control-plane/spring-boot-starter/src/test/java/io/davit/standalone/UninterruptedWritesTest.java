package io.davit.standalone;

import static io.davit.standalone.RunningShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.ReviewEndpoint;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes at the moments of an upgrade, a rollback and a shutdown at which the work passes from one replica to another. */
class UninterruptedWritesTest {

    /** A webhook that only the older release has. */
    private record RemovedWebhook(String name, boolean mutates, List<ValidatingWebhook> entries)
            implements ReviewEndpoint {

        @Override
        public AdmissionReviews.Answer answer(byte[] review) {
            return new AdmissionReviews.Answer(true, Json.bytes(Json.object()));
        }
    }

    @TempDir
    static Path temp;

    private static ShopBuild first;
    private static ShopBuild second;

    private final TestStore store = new TestStore();
    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private final List<Object> shared = List.of(store, keyring);

    @BeforeAll
    static void build() throws IOException {
        first = ShopBuild.generate(Shops.First.class, "1.9", temp);
        second = ShopBuild.generate(Shops.Second.class, "1.10", temp);
    }

    @Test
    void anOlderReplicaAcceptsAWriteAfterEachStepOfAnInstallation() throws IOException {
        try (RunningShop older =
                first.start(List.of(store, keyring, new RemovedWebhook("removed", false, List.of())))) {
            List<String> steps = new ArrayList<>();
            List<String> failures = new ArrayList<>();
            Thread installer = Thread.currentThread();
            store.afterWrite = key -> {
                if (Thread.currentThread().equals(installer)) {
                    steps.add(key);
                    try {
                        older.createDatabase("v1", "default", "step-" + steps.size(), Map.of("size", 1));
                    } catch (KubernetesClientException e) {
                        failures.add("after " + key + ": " + e.getMessage());
                    }
                }
            };

            try (RunningShop newer = second.start(shared)) {
                store.afterWrite = key -> {};

                assertThat(failures).isEmpty();
                assertThat(steps)
                        .anyMatch(key -> key.endsWith("/davit-releases"))
                        .anyMatch(key -> key.endsWith("/databases.example.com"));
                assertThat(newer.get("/apis/example.com/v2/databases").path("items"))
                        .hasSameSizeAs(steps);
                // A write that has selected its webhooks before the installation calls them after it.
                assertThat(older.context
                                .getBean(StandaloneServer.class)
                                .review("/check/removed", Json.bytes(Json.object()), Duration.ofMinutes(1))
                                .code())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void theLastNewerReplicaServesUntilAnOlderOneHasRolledBack() throws Exception {
        try (RunningShop newer = second.start(shared);
                RunningShop older = first.start(shared)) {
            older.createDatabase("v1", "default", "before", Map.of("size", 1));
            older.awaitReconciledBy("second", "default", "before");
            eventually(() -> assertThat(newer.probe("readiness")).isEqualTo("UP"));

            newer.context.getBean(StandaloneLifecycle.class).handOver();

            assertThat(newer.probe("readiness")).isEqualTo("OUT_OF_SERVICE");
            older.createDatabase("v1", "default", "during", Map.of("size", 1));
            older.awaitReconciledBy("first", "default", "before");
            // Only the older release allows this size.
            newer.createDatabase("v1", "default", "after", Map.of("size", 60));
            assertThat(older.probe("readiness")).isEqualTo("UP");
        }
    }

    @Test
    void aStoppingReplicaSendsItsClientsAwayAndFinishesTheirWrites() throws Exception {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        CompletableFuture<Void> mayRespond = new CompletableFuture<>();
        try (RunningShop replica = first.start(shared, "--davit.standalone.shutdown-delay=1ms");
                HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()))
                        .build()) {
            URI url = replica.context.getBean(DavitServer.class).url();
            StandaloneLifecycle lifecycle = replica.context.getBean(StandaloneLifecycle.class);
            assertThat(createConfigMap(client, url, "a").get().headers().allValues("Connection"))
                    .isEmpty();
            store.afterWrite = key -> {
                if (key.endsWith("/default/b")) {
                    stored.complete(null);
                    mayRespond.join();
                }
            };
            CompletableFuture<HttpResponse<Void>> running = createConfigMap(client, url, "b");
            try {
                eventually(() -> assertThat(stored).isDone());

                lifecycle.handOver();

                HttpResponse<Void> last = createConfigMap(client, url, "c").get();
                assertThat(last.statusCode()).isEqualTo(201);
                assertThat(last.headers().allValues("Connection")).containsExactly("close");

                Thread.ofPlatform().start(lifecycle::stop);

                eventually(() -> assertThatThrownBy(() -> new Socket(url.getHost(), url.getPort()).close())
                        .isInstanceOf(ConnectException.class));
            } finally {
                mayRespond.complete(null);
            }
            assertThat(running.get().statusCode()).isEqualTo(201);
        }
    }

    private static CompletableFuture<HttpResponse<Void>> createConfigMap(HttpClient client, URI url, String name) {
        return client.sendAsync(
                HttpRequest.newBuilder(url.resolve("/api/v1/namespaces/default/configmaps"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"metadata\": {\"name\": \"%s\"}}".formatted(name)))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
    }
}

package io.davit.operator.runtime.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches against a server that misbehaves. */
class ReflectorTest {

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> closeables = new ArrayDeque<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : closeables) {
            each.close();
        }
    }

    @Test
    void watchesShareOneConnection() {
        ScriptedServer server = startServer(100);
        startReflectors(server, 40);
        assertThat(server.connectionCount()).isEqualTo(1);
    }

    @Test
    void opensAnotherConnectionAtTheStreamLimit() {
        ScriptedServer server = startServer(4);
        startReflectors(server, 10);
        assertThat(server.connectionCount()).isBetween(3, 9);
    }

    @Test
    void opensOneConnectionPerWatchWithoutHttp2() {
        ScriptedServer server = startServer(0);
        startReflectors(server, 10);
        assertThat(server.connectionCount()).isBetween(10, 20);
    }

    @Test
    void resumesFromLastResourceVersionAfterDisconnect() throws Exception {
        ScriptedServer server = startServer(100);
        server.resourceVersionByName.put("a", 5);
        Reflector<ConfigMap> reflector = startReflectors(server, 1).getFirst();
        server.sendWatchEvent("MODIFIED", "a", 7);
        server.sendWatchEvent("BOOKMARK", "", 9);
        TestServer.await(
                "the bookmark", () -> reflector.lastSyncResourceVersion().equals("9"));
        assertThat(changes).contains("a changed");
        server.closeConnections();
        TestServer.await("another watch", () -> server.watchQueries.size() == 2);
        assertThat(server.watchQueries.get(0)).contains("resourceVersion=5&");
        assertThat(server.watchQueries.get(1)).contains("resourceVersion=9&");
    }

    @Test
    void reportsMissedChangesAfterAnExpiredWatch() throws Exception {
        ScriptedServer server = startServer(100);
        server.resourceVersionByName.put("gone", 2);
        server.resourceVersionByName.put("same", 3);
        server.resourceVersionByName.put("other", 4);
        startReflectors(server, 1);
        changes.clear();
        server.resourceVersionByName.remove("gone");
        server.resourceVersionByName.put("other", 8);
        server.resourceVersionByName.put("new", 9);
        server.expireWatches();
        TestServer.await("a new list", () -> changes.size() == 3);
        assertThat(changes).containsExactlyInAnyOrder("gone was deleted", "other changed", "new was added");
    }

    @Test
    void relistsAfterAMalformedEvent() throws Exception {
        ScriptedServer server = startServer(100);
        startReflectors(server, 1);
        server.resourceVersionByName.put("missed", 4);

        server.writeToWatches("{\"type\": \"ADDED\", \"object\": {]\n");

        TestServer.await("a new list", () -> changes.contains("missed was added"));
    }

    @Test
    void relistsAfterRepeatedWatchFailures() throws Exception {
        ScriptedServer server = startServer(100);
        startReflectors(server, 1);
        server.resourceVersionByName.put("missed", 4);

        TestServer.await("a new list", () -> {
            server.writeToWatches("{\"type\": \"ERROR\", \"object\": {\"code\": 500, \"message\": \"corrupt\"}}\n");
            return changes.contains("missed was added");
        });
    }

    /** Repeated CRD changes close watches like this. Exponential backoff would add up to minutes. */
    @Test
    void backoffDoesNotGrowWhileWatchesSucceed() throws Exception {
        ScriptedServer server = startServer(100);
        startReflectors(server, 1);
        for (int round = 1; round <= 15; round++) {
            String name = "object-" + round;
            int watches = server.watchQueries.size();
            server.sendWatchEvent("ADDED", name, 100 + round);
            TestServer.await(name, () -> changes.contains(name + " was added"));
            server.expireWatches();
            TestServer.await("another watch", () -> server.watchQueries.size() > watches);
        }
        assertThat(server.watchQueries).hasSize(16);
    }

    private ScriptedServer startServer(int maxConcurrentStreams) {
        ScriptedServer server = new ScriptedServer(maxConcurrentStreams);
        closeables.push(server);
        return server;
    }

    private List<Reflector<ConfigMap>> startReflectors(ScriptedServer server, int count) {
        KubernetesJson json = new KubernetesJson();
        KubernetesClient client =
                Connections.clientBuilder(server.config(), json).build();
        closeables.push(client);
        ApiClient api = new ApiClient(client, json, Duration.ofSeconds(5));
        List<Reflector<ConfigMap>> reflectors =
                IntStream.range(0, count).mapToObj(any -> newReflector(api)).toList();
        CompletableFuture.allOf(reflectors.stream().map(Reflector::start).toArray(CompletableFuture[]::new))
                .join();
        return reflectors;
    }

    private Reflector<ConfigMap> newReflector(ApiClient api) {
        Reflector<ConfigMap> watch = new Reflector<>(
                api, "/api/v1/configmaps", ConfigMap.class, UnaryOperator.identity(), this::recordChange);
        closeables.push(watch);
        return watch;
    }

    private void recordChange(ObjectChange<ConfigMap> change) {
        changes.add(change.object().getMetadata().getName() + " " + change.verb());
    }
}

package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.ReplicaStore;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Servers that share an in-memory store, and observe each other's writes with a delay. */
final class InProcessServers implements ServerCluster {

    static final String ADMIN_TOKEN = "admin-token";
    static final String ALICE_TOKEN = "alice-token";

    private static final Duration MAX_REPLICATION_DELAY = Duration.ofMillis(20);

    private final MemoryStore sharedStore = MemoryStore.create();
    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private final UnaryOperator<DavitServerOptions> optionsCustomizer;
    private final AtomicReferenceArray<@Nullable Replica> replicas;
    private final HttpClient client = HttpClient.newBuilder()
            .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
            .build();

    private record Replica(Store store, DavitServer server) {}

    InProcessServers(int count) {
        this(count, options -> options);
    }

    InProcessServers(int count, UnaryOperator<DavitServerOptions> optionsCustomizer) {
        this.optionsCustomizer = optionsCustomizer;
        this.replicas = new AtomicReferenceArray<>(count);
        IntStream.range(0, count).forEach(this::start);
    }

    Store store() {
        return sharedStore;
    }

    @Override
    public HttpClient client() {
        return client;
    }

    @Override
    public int count() {
        return replicas.length();
    }

    @Override
    public void start(int index) {
        Store store = new ReplicaStore(sharedStore, MAX_REPLICATION_DELAY);
        DavitServerOptions options = DavitServerOptions.of(store, keyring)
                .withTokens(List.of(
                        new StaticToken(ADMIN_TOKEN, Caller.of("admin", "system:masters")),
                        new StaticToken(ALICE_TOKEN, Caller.of("alice"))));
        replicas.set(index, new Replica(store, DavitServer.start(optionsCustomizer.apply(options))));
    }

    /** Simulates a crash. The store is closed first, so that no pending write completes. */
    @Override
    public void kill(int index) {
        Replica killed = replicas.getAndSet(index, null);
        if (killed != null) {
            killed.store().close();
            killed.server().close();
        }
    }

    @Override
    public @Nullable URI url(int index) {
        Replica replica = replicas.get(index);
        return replica == null ? null : replica.server().url();
    }

    HttpResponse<String> send(int index, String method, String path, String body, String token)
            throws IOException, InterruptedException {
        URI url = Objects.requireNonNull(url(index), "the server is away");
        return client.send(
                HttpRequest.newBuilder(url.resolve(path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a request that must succeed, and returns the response. */
    ObjectNode sendAsAdmin(int index, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response = send(index, method, path, body, ADMIN_TOKEN);
        assertThat(response.statusCode())
                .as("%s %s at server %s: %s", method, path, index, response.body())
                .isBetween(200, 299);
        return (ObjectNode) Json.parse(response.body());
    }

    @Override
    public void close() {
        IntStream.range(0, count()).forEach(this::kill);
        client.close();
        sharedStore.close();
    }
}

package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.postgresql.LocalPostgresql;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever servers with a heap of 256 MB and default limits have accepted, they can serve, start again with, and delete. */
@Tag("e2e")
@Timeout(900)
class FullHeapTest {

    private static final int OBJECT_BYTES = 500_000;

    /** Ten times a namespace's limit, which is an eighth of the heap. */
    private static final int OFFERED_OBJECTS = 10 * (32 << 20) / OBJECT_BYTES;

    /** These compress well, so they are accepted although they would not fit into the heap beside the others. */
    private static final int REPETITIVE_OBJECTS = 300;

    private static final String REPETITIVE_MAPS = "/api/v1/namespaces/green/configmaps";

    @TempDir
    Path temp;

    private final HttpClient client =
            HttpClient.newBuilder().sslContext(ClientTls.trustingAnybody(null)).build();
    private final Random random = new Random(1);
    private final List<UpProcess> processes = new ArrayList<>();
    private final List<URI> replicas = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(UpProcess::kill);
        client.shutdownNow();
    }

    @Test
    void twoReplicasOnPostgresql() throws Exception {
        Path passphrase = Files.writeString(temp.resolve("passphrase"), "a-passphrase-for-tests");
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            verify(2, "--postgresql-url=" + postgresql.url(), "--postgresql-passphrase-file=" + passphrase);
        }
    }

    @Test
    void oneServerOnEtcd() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(temp.resolve("etcd"))) {
            verify(1, "--etcd-servers=" + etcd.url());
        }
    }

    @Test
    void oneServerOnTheEmbeddedStore() throws Exception {
        verify(1);
    }

    private void verify(int count, String... storeFlags) throws Exception {
        start(count, storeFlags);
        for (String name : List.of("red", "green", "blue")) {
            assertCreated(send(0, "POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"%s\"}}".formatted(name)));
        }
        for (int i = 0; i < REPETITIVE_OBJECTS; i++) {
            assertCreated(send(i, "POST", REPETITIVE_MAPS, configMap("panel, ".repeat(OBJECT_BYTES / 7))));
        }
        int accepted = offerTenTimesTheLimit();
        listInEveryEncodingAtOnce();

        assertAllRun();
        processes.forEach(UpProcess::kill);
        start(count, storeFlags);

        for (int replica = 0; replica < count; replica++) {
            assertThat(countObjects(replica, "red", "events")).isEqualTo(accepted);
            assertThat(countObjects(replica, "green", "configmaps")).isGreaterThanOrEqualTo(REPETITIVE_OBJECTS);
            assertThat(createEvent(replica).statusCode()).isEqualTo(403);
            assertCreated(send(replica, "POST", "/api/v1/namespaces/blue/configmaps", configMap("small")));
        }
        for (String namespace : List.of("/api/v1/namespaces/red", "/api/v1/namespaces/green")) {
            assertThat(send(0, "DELETE", namespace, "").statusCode()).isEqualTo(200);
            Await.atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> send(0, "GET", namespace, "").statusCode() == 404);
        }
        assertAllRun();
    }

    private int offerTenTimesTheLimit() throws Exception {
        int accepted = 0;
        for (int i = 0; i < OFFERED_OBJECTS; i++) {
            HttpResponse<String> response = createEvent(i);
            if (response.statusCode() == 201) {
                accepted++;
            } else {
                assertThat(response.body()).contains("\"code\":403", "--max-namespace-memory");
            }
            assertCreated(send(i / 2, "POST", "/api/v1/namespaces/blue/configmaps", configMap("small")));
        }
        assertThat(accepted).isBetween(OFFERED_OBJECTS / 12, OFFERED_OBJECTS / 6);
        return accepted;
    }

    private void listInEveryEncodingAtOnce() throws Exception {
        String revision = Json.parse(send(0, "GET", REPETITIVE_MAPS + "?fieldSelector=metadata.name=none", "")
                        .body())
                .at("/metadata/resourceVersion")
                .asString();
        // After a change, a list at that revision must come from the store.
        assertCreated(send(0, "POST", REPETITIVE_MAPS, configMap("small")));
        List<Callable<Long>> lists = new ArrayList<>();
        for (String accept : List.of(
                "application/json",
                "application/yaml",
                "application/vnd.kubernetes.protobuf",
                "application/json;as=Table;v=v1;g=meta.k8s.io")) {
            lists.add(() -> download(REPETITIVE_MAPS + "?includeObject=Object", accept));
            lists.add(() -> download("/apis/events.k8s.io/v1/namespaces/red/events?includeObject=Object", accept));
        }
        lists.add(() -> download(
                REPETITIVE_MAPS + "?resourceVersionMatch=Exact&resourceVersion=" + revision, "application/json"));
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Long> bytes : executor.invokeAll(lists)) {
                assertThat(bytes.get()).isGreaterThan(25_000_000);
            }
        }
    }

    private void start(int count, String... storeFlags) throws IOException {
        Path tokens = Files.writeString(temp.resolve("tokens"), "secret,admin,1,\"system:masters\"\n");
        processes.clear();
        replicas.clear();
        for (int i = 0; i < count; i++) {
            processes.add(UpProcess.start(
                    List.of("-Xmx256m", "-XX:+UseSerialGC"),
                    temp.resolve("replica-" + i),
                    List.of("--nodes=0", "--backup-dir=none", "--request-timeout=5m", "--token-auth-file=" + tokens),
                    storeFlags));
        }
        for (int i = 0; i < count; i++) {
            processes.get(i).awaitReady();
            replicas.add(URI.create(Config.fromKubeconfig(
                            temp.resolve("replica-" + i + "/kubeconfig").toFile())
                    .getMasterUrl()));
        }
    }

    private void assertAllRun() throws Exception {
        for (int i = 0; i < processes.size(); i++) {
            assertThat(processes.get(i).output()).doesNotContainIgnoringCase("OutOfMemory", "out of memory");
            assertThat(send(i, "GET", "/readyz", "").statusCode()).isEqualTo(200);
        }
    }

    private HttpResponse<String> createEvent(int replica) throws Exception {
        byte[] log = new byte[OBJECT_BYTES / 4 * 3];
        random.nextBytes(log);
        return send(replica, "POST", "/api/v1/namespaces/red/events", """
                {"metadata": {"generateName": "build-"}, "involvedObject": {"namespace": "red"}, "message": "%s"}""".formatted(
                        Base64.getEncoder().encodeToString(log)));
    }

    private static String configMap(String text) {
        return "{\"metadata\": {\"generateName\": \"map-\"}, \"data\": {\"a\": \"%s\"}}".formatted(text);
    }

    private int countObjects(int replica, String namespace, String resource) throws Exception {
        HttpRequest request = newRequest(replica, "/api/v1/namespaces/%s/%s".formatted(namespace, resource))
                .header("Accept", "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io")
                .build();
        return Json.parse(client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .path("items")
                .size();
    }

    private long download(String path, String accept) throws Exception {
        HttpResponse<InputStream> response = client.send(
                newRequest(0, path).header("Accept", accept).build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            assertThat(response.statusCode()).as("%s as %s", path, accept).isEqualTo(200);
            return body.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void assertCreated(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response::body).isEqualTo(201);
    }

    private HttpResponse<String> send(int replica, String method, String path, String body) throws Exception {
        HttpRequest request = newRequest(replica, path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** @param replica any number, so that a counter alternates between the replicas */
    private HttpRequest.Builder newRequest(int replica, String path) {
        return HttpRequest.newBuilder(replicas.get(replica % replicas.size()).resolve(path))
                .header("Authorization", "Bearer secret")
                .timeout(Duration.ofMinutes(5));
    }
}

package io.davit.backup.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.TestSpecs;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Backup;
import io.davit.locations.BackupException;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.repository.crypto.Spool;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BackupCaptureTest {

    private static final int KIND_COUNT = 32;
    private static final int OBJECTS_PER_KIND = 150;

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private static KubernetesClient client;
    private static ClusterClient api;

    @BeforeAll
    static void connect() {
        RunningDavit running = davit.running();
        KubernetesJson json = new KubernetesJson();
        client = Connections.clientBuilder(running.config("admin"), json).build();
        api = ClusterClient.of(client, Duration.ofMinutes(1));
    }

    @AfterAll
    static void disconnect() {
        client.close();
    }

    private static void createCrd(int kind) {
        api.send(
                "POST",
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                "application/json",
                ObjectJson.parseNode("""
                        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                         "metadata":{"name":"boats%1$d.example.com"},
                         "spec":{"group":"example.com","scope":"Namespaced",
                          "names":{"plural":"boats%1$d","singular":"boat%1$d","kind":"Boat%1$d","listKind":"Boat%1$dList"},
                          "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":
                           {"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}""".formatted(kind)),
                JsonNode.class);
        await().pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> client.raw("/apis/example.com/v1/boats" + kind) != null);
    }

    private static void applyBoat(int kind, int number, int value) {
        String path = "/apis/example.com/v1/namespaces/fleet/boats" + kind;
        api.send(
                "PATCH",
                path + "/b" + number + "?fieldManager=test&force=true",
                "application/apply-patch+yaml",
                ObjectJson.parseNode("""
                        {"apiVersion":"example.com/v1","kind":"Boat%d","metadata":{"name":"b%d"},"spec":{"value":%d}}""".formatted(kind, number, value)),
                JsonNode.class);
    }

    private static void createNamespace(String name) {
        api.send(
                "POST",
                "/api/v1/namespaces",
                "application/json",
                ObjectJson.parseNode("{\"metadata\":{\"name\":\"%s\"}}".formatted(name)),
                JsonNode.class);
    }

    /** As one plain list for each kind tells. */
    private static Map<String, JsonNode> listObjectsAtRevision(String revision) {
        Map<String, JsonNode> state = new TreeMap<>();
        for (ApiResource resource : api.discover().resources()) {
            if (resource.supports("create", "list")
                    && !DefaultExclusions.excludesResource(ObjectPath.resource(resource))) {
                String url = resource.path(null) + "?resourceVersionMatch=Exact&resourceVersion=" + revision;
                for (JsonNode item : api.read(url, JsonNode.class).path("items")) {
                    JsonNode metadata = item.path("metadata");
                    ObjectPath path = ObjectPath.of(
                            resource,
                            metadata.path("namespace").asText(null),
                            metadata.path("name").asText());
                    if (!DefaultExclusions.excludesObject(path)
                            && !metadata.path("labels").has("kube-aggregator.kubernetes.io/automanaged")) {
                        state.put(path.path(), item);
                    }
                }
            }
        }
        return state;
    }

    @Test
    @Tag("slow")
    void capturesOneRevisionDuringConcurrentWrites() {
        createNamespace("fleet");
        IntStream.range(0, KIND_COUNT).forEach(BackupCaptureTest::createCrd);
        assertThat(IntStream.range(0, KIND_COUNT * OBJECTS_PER_KIND).boxed().gather(Gatherers.mapConcurrent(16, i -> {
                    applyBoat(i % KIND_COUNT, i / KIND_COUNT, 0);
                    return i;
                })))
                .hasSize(KIND_COUNT * OBJECTS_PER_KIND);
        AtomicBoolean stopped = new AtomicBoolean();
        List<CompletableFuture<Void>> writers = IntStream.range(0, 3)
                .mapToObj(writer -> CompletableFuture.runAsync(() -> {
                    for (int i = 1; !stopped.get(); i++) {
                        applyBoat((i * 7 + writer) % KIND_COUNT, (i * 13) % (OBJECTS_PER_KIND + 20), i);
                        if (i % 5 == 0) {
                            deleteBoat((i * 11) % KIND_COUNT, (i * 17) % OBJECTS_PER_KIND);
                        }
                    }
                }))
                .toList();
        InMemoryRun run = new InMemoryRun();
        List<String> progressMessages = new ArrayList<>();

        CaptureResult captureResult = new BackupCapture(client, api)
                .captureWithoutBackupRun(
                        BackupFixtures.backupOf(BackupFixtures.clusterSource()), run, progressMessages::add);

        stopped.set(true);
        writers.forEach(CompletableFuture::join);
        assertThat(captureResult.skew()).isZero();
        Map<String, JsonNode> expected =
                listObjectsAtRevision(captureResult.revision().orElseThrow());
        Map<String, JsonNode> copied = new TreeMap<>();
        run.paths().forEach(path -> copied.put(path, ObjectJson.read(path, run.get(path))));
        assertThat(copied.keySet()).isEqualTo(expected.keySet());
        expected.forEach((path, object) -> {
            JsonNode copy = Objects.requireNonNull(copied.get(path));
            object.properties()
                    .forEach(field ->
                            assertThat(copy.get(field.getKey())).as(path).isEqualTo(field.getValue()));
            assertThat(copy.path("kind").asText()).as(path).isNotEmpty();
        });
        assertThat(captureResult.objectCount()).isEqualTo(expected.size()).isGreaterThan(4_000);
        assertThat(copied.keySet().stream()
                        .map(path -> ObjectPath.parse(path).orElseThrow().resource())
                        .distinct())
                .hasSizeGreaterThanOrEqualTo(40);
        assertThat(progressMessages).anyMatch(text -> text.contains("lists at revision"));
    }

    private static void deleteBoat(int kind, int number) {
        try {
            api.send(
                    "DELETE",
                    "/apis/example.com/v1/namespaces/fleet/boats%d/b%d".formatted(kind, number),
                    "application/json",
                    null);
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).isEqualTo(404);
        }
    }

    @Test
    void includesTheCrdsThatANamespaceUses() {
        createNamespace("pond");
        createCrd(100);
        createCrd(101);
        api.send(
                "POST",
                "/apis/example.com/v1/namespaces/pond/boats100",
                "application/json",
                ObjectJson.parseNode(
                        "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Boat100\",\"metadata\":{\"name\":\"a\"}}"),
                JsonNode.class);
        InMemoryRun run = new InMemoryRun();

        CaptureResult captureResult = new BackupCapture(client, api)
                .captureWithoutBackupRun(
                        BackupFixtures.backupOf(
                                BackupFixtures.namespaceSource("pond"), BackupFixtures.namespaceSource("pond")),
                        run,
                        any -> {});

        assertThat(run.paths())
                .containsExactly(
                        "objects/apiextensions.k8s.io/v1/customresourcedefinitions/boats100.example.com",
                        "objects/core/v1/namespaces/pond",
                        "objects/example.com/v1/boats100/pond/a");
        assertThat(captureResult.objectCount()).isEqualTo(3);
        assertThat(captureResult
                        .metadata()
                        .path("resources")
                        .path("boats100.example.com")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void throwsWhenListingAnUnservedResource() {
        ApiResource unservedResource = new ApiResource("example.com", "v1", "wrecks", "Wreck", true, Set.of("list"));
        List<ListRequest> parts = List.of(new ListRequest(unservedResource, null, "", null, false));
        ConsistentLister consistentLister = new ConsistentLister(api, new Spool());
        String existing = consistentLister.currentRevision();

        assertThatThrownBy(() -> consistentLister.read(parts, existing, true))
                .isInstanceOf(ConsistentLister.StaleRevisionException.class);
        assertThatThrownBy(() -> consistentLister.read(parts, existing, false))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("add wrecks.example.com to excludedResources");
    }

    @Test
    void failsForAMissingNamespace() {
        assertThatThrownBy(() -> new BackupCapture(client, api)
                        .captureWithoutBackupRun(
                                BackupFixtures.backupOf(BackupFixtures.namespaceSource("atlantis")),
                                new InMemoryRun(),
                                any -> {}))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("cannot back up namespace atlantis");
    }

    @Test
    void failsForATerminatingNamespace() {
        api.send(
                "POST",
                "/api/v1/namespaces",
                "application/json",
                ObjectJson.parseNode("{\"metadata\":{\"name\":\"titanic\",\"finalizers\":[\"example.com/slow\"]}}"),
                JsonNode.class);
        api.send("DELETE", "/api/v1/namespaces/titanic", "application/json", null);

        assertThatThrownBy(() -> new BackupCapture(client, api)
                        .captureWithoutBackupRun(
                                BackupFixtures.backupOf(BackupFixtures.namespaceSource("titanic")),
                                new InMemoryRun(),
                                any -> {}))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("titanic: it does not exist or is being deleted");
    }

    @Test
    void rejectsDuplicateCommandNames() {
        Backup.Command dump = TestSpecs.command("orders", null, null, null, "postgres", null, List.of("pg_dump"), null);

        assertThatThrownBy(() -> new BackupCapture(client, api)
                        .captureWithoutBackupRun(
                                BackupFixtures.backupOf(
                                        BackupFixtures.commandSource(dump), BackupFixtures.commandSource(dump)),
                                new InMemoryRun(),
                                any -> {}))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("two commands in spec.sources are named orders");
    }
}

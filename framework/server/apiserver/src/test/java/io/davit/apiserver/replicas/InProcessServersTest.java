package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.await.Await;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.Registry;
import io.davit.storage.Change;
import io.davit.storage.ReplicaStore;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Three servers that share a store behave like one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InProcessServersTest {

    private static final int SERVER_COUNT = 3;
    private static final String NAMESPACES_PATH = "/api/v1/namespaces/";
    private static final String CONFIG_MAPS_PATH = NAMESPACES_PATH + "default/configmaps";
    private static final String CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String RBAC_API_PATH = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";

    private InProcessServers servers;

    @BeforeAll
    void start() {
        servers = new InProcessServers(SERVER_COUNT);
    }

    @AfterAll
    void stop() {
        servers.close();
    }

    @Test
    void readSeesWriteMadeOnAnotherServer() throws Exception {
        for (int i = 0; i < 30; i++) {
            String name = "read-" + i;
            ObjectNode created =
                    servers.sendAsAdmin(i % SERVER_COUNT, "POST", CONFIG_MAPS_PATH, configMapJson(name, "one"));
            ObjectNode read = servers.sendAsAdmin((i + 1) % SERVER_COUNT, "GET", CONFIG_MAPS_PATH + "/" + name, "");
            assertThat(read).isEqualTo(created);

            read.putObject("data").put("text", "two");
            ObjectNode changed =
                    servers.sendAsAdmin((i + 2) % SERVER_COUNT, "PUT", CONFIG_MAPS_PATH + "/" + name, Json.text(read));
            JsonNode listed = servers.sendAsAdmin(
                    i % SERVER_COUNT, "GET", CONFIG_MAPS_PATH + "?fieldSelector=metadata.name=" + name, "");
            assertThat(listed.path("items").path(0).path("data").path("text").asString())
                    .isEqualTo("two");
            assertThat(resourceVersion(listed)).isGreaterThanOrEqualTo(resourceVersion(changed));

            servers.sendAsAdmin((i + 1) % SERVER_COUNT, "DELETE", CONFIG_MAPS_PATH + "/" + name, "");
            assertThat(servers.send(
                                    (i + 2) % SERVER_COUNT,
                                    "GET",
                                    CONFIG_MAPS_PATH + "/" + name,
                                    "",
                                    InProcessServers.ADMIN_TOKEN)
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void writesToANamespaceJustCreatedOnAnotherServer() throws Exception {
        for (int i = 0; i < 10; i++) {
            servers.sendAsAdmin(i % SERVER_COUNT, "POST", "/api/v1/namespaces", namedObjectJson("new-" + i));
            servers.sendAsAdmin(
                    (i + 1) % SERVER_COUNT,
                    "POST",
                    NAMESPACES_PATH + "new-" + i + "/configmaps",
                    configMapJson("first", "one"));
        }
    }

    @Test
    void servesACrdEstablishedOnAnotherServer() throws Exception {
        for (int i = 0; i < 5; i++) {
            String plural = "things" + i;
            servers.sendAsAdmin(i % SERVER_COUNT, "POST", CRDS_PATH, crdJson(plural));
            int server = i % SERVER_COUNT;
            // No interval: the resource must be served everywhere as soon as it is established.
            Await.atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ZERO)
                    .alias(plural + " is established")
                    .until(() -> isEstablished(
                            servers.sendAsAdmin(server, "GET", CRDS_PATH + "/" + plural + ".example.com", "")));
            String path = "/apis/example.com/v1/namespaces/default/" + plural;
            servers.sendAsAdmin(
                    (i + 1) % SERVER_COUNT,
                    "POST",
                    path,
                    "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Things" + i + "\",\"metadata\":{\"name\":\"one\"}}");
            assertThat(servers.sendAsAdmin((i + 2) % SERVER_COUNT, "GET", path, "")
                            .path("items"))
                    .hasSize(1);
        }
    }

    @Test
    void permissionsApplyOnAllServersImmediately() throws Exception {
        servers.sendAsAdmin(0, "POST", RBAC_API_PATH + "roles", """
                {"metadata": {"name": "reader"}, "rules": [{"apiGroups": [""], "resources": ["configmaps"], "verbs": ["list"]}]}""");
        for (int i = 0; i < 10; i++) {
            servers.sendAsAdmin(i % SERVER_COUNT, "POST", RBAC_API_PATH + "rolebindings", """
                    {"metadata": {"name": "alice"},
                     "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "reader"},
                     "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "alice"}]}""");
            assertThat(listStatusAsAlice((i + 1) % SERVER_COUNT)).isEqualTo(200);
            servers.sendAsAdmin((i + 2) % SERVER_COUNT, "DELETE", RBAC_API_PATH + "rolebindings/alice", "");
            assertThat(listStatusAsAlice(i % SERVER_COUNT)).isEqualTo(403);
        }
    }

    private int listStatusAsAlice(int server) throws Exception {
        return servers.send(server, "GET", CONFIG_MAPS_PATH, "", InProcessServers.ALICE_TOKEN)
                .statusCode();
    }

    @Test
    void allocatesUniqueClusterIpsAndNodePortsAcrossServers() throws Exception {
        Set<String> addresses = new HashSet<>();
        Set<Integer> ports = new HashSet<>();
        for (ObjectNode service : runConcurrently(
                60,
                i -> () -> servers.sendAsAdmin(
                        i % SERVER_COUNT,
                        "POST",
                        NAMESPACES_PATH + "default/services",
                        "{\"metadata\":{\"name\":\"s-" + i
                                + "\"},\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80}]}}"))) {
            addresses.add(service.path("spec").path("clusterIP").asString());
            ports.add(
                    service.path("spec").path("ports").path(0).path("nodePort").asInt());
        }
        assertThat(addresses).hasSize(60);
        assertThat(ports).hasSize(60);
    }

    @Test
    void allocatesContendedNodePortToOneService() throws Exception {
        List<Integer> responses = runConcurrently(
                12,
                i -> () -> servers.send(
                                i % SERVER_COUNT,
                                "POST",
                                NAMESPACES_PATH + "default/services",
                                "{\"metadata\":{\"name\":\"wanted-" + i
                                        + "\"},\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80,\"nodePort\":30080}]}}",
                                InProcessServers.ADMIN_TOKEN)
                        .statusCode());
        assertThat(responses).containsOnlyOnce(201).contains(422);
    }

    @Test
    void enforcesAQuotaAcrossServers() throws Exception {
        servers.sendAsAdmin(0, "POST", "/api/v1/namespaces", namedObjectJson("limited"));
        String quotas = NAMESPACES_PATH + "limited/resourcequotas";
        ObjectNode quota = servers.sendAsAdmin(
                0, "POST", quotas, "{\"metadata\":{\"name\":\"few\"},\"spec\":{\"hard\":{\"count/secrets\":\"10\"}}}");
        quota.set("status", Json.parse("{\"hard\":{\"count/secrets\":\"10\"},\"used\":{\"count/secrets\":\"0\"}}"));
        servers.sendAsAdmin(1, "PUT", quotas + "/few/status", Json.text(quota));

        List<Integer> responses = runConcurrently(
                40,
                i -> () -> servers.send(
                                i % SERVER_COUNT,
                                "POST",
                                NAMESPACES_PATH + "limited/secrets",
                                namedObjectJson("s-" + i),
                                InProcessServers.ADMIN_TOKEN)
                        .statusCode());

        assertThat(responses.stream().filter(code -> code == 201)).hasSize(10);
        assertThat(responses.stream().filter(code -> code == 403)).hasSize(30);
        assertThat(servers.sendAsAdmin(2, "GET", NAMESPACES_PATH + "limited/secrets", "")
                        .path("items"))
                .hasSize(10);
    }

    @Test
    void concurrentServersBootstrapOnce() throws Exception {
        Queue<Change> all = new ConcurrentLinkedQueue<>();
        try (MemoryStore shared = MemoryStore.create();
                Subscription ignored = shared.watch("/registry/", 0, all::add)) {
            List<Registry> started = runConcurrently(
                    SERVER_COUNT,
                    i -> () -> Registry.open(new ReplicaStore(shared, Duration.ofMillis(20)), Clock.systemUTC()));

            assertThat(all.stream().filter(Change::isCreate).map(Change::key))
                    .contains("/registry/namespaces/default", "/registry/clusterroles/admin")
                    .doesNotHaveDuplicates();
            assertThat(all.stream().filter(Change::isDelete)).isEmpty();
            for (Registry each : started) {
                each.catchUp();
                assertThat(each.catalog().get(new GroupVersionResource("", "v1", "services"), "default", "kubernetes"))
                        .isNotNull();
                each.close();
                each.store().close();
            }
        }
    }

    @Test
    void rejectsAServerWithAnotherCa() {
        Keyring other = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        try (Store store = new ReplicaStore(servers.store(), Duration.ZERO)) {
            assertThatThrownBy(() -> DavitServer.start(DavitServerOptions.of(store, other)))
                    .rootCause()
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("use a different CA");
        }
    }

    @Test
    void createsIdentityLeaseForEachServer() throws Exception {
        JsonNode leases = servers.sendAsAdmin(
                0,
                "GET",
                "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases?labelSelector=apiserver.kubernetes.io/identity",
                "");
        assertThat(leases.path("items")).hasSize(SERVER_COUNT);
    }

    private <T> List<T> runConcurrently(int count, IntFunction<Callable<T>> tasks) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<T>> all =
                    threads.invokeAll(IntStream.range(0, count).mapToObj(tasks).toList());
            return all.stream().map(Future::resultNow).toList();
        }
    }

    private static boolean isEstablished(JsonNode crd) {
        for (JsonNode condition : crd.path("status").path("conditions")) {
            if (condition.path("type").asString().equals("Established")) {
                return condition.path("status").asString().equals("True");
            }
        }
        return false;
    }

    private static long resourceVersion(JsonNode object) {
        return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
    }

    private static String namedObjectJson(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"}}";
    }

    private static String configMapJson(String name, String text) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"text\":\"" + text + "\"}}";
    }

    private static String crdJson(String plural) {
        String kind = Character.toUpperCase(plural.charAt(0)) + plural.substring(1);
        return """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "%s.example.com"},
                 "spec": {"group": "example.com", "scope": "Namespaced",
                          "names": {"plural": "%s", "kind": "%s"},
                          "versions": [{"name": "v1", "served": true, "storage": true,
                                        "schema": {"openAPIV3Schema": {"type": "object"}}}]}}""".formatted(plural, plural, kind);
    }
}

package io.davit.standalone;

import static io.davit.standalone.RunningShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.operator.client.OperatorCluster;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.SmartLifecycle;

class StandaloneApplicationTest {

    @TempDir
    static Path temp;

    private static ShopBuild build;
    private static RunningShop shop;

    @BeforeAll
    static void start() throws IOException {
        build = ShopBuild.generate(Shops.First.class, "1.0", temp);
        shop = build.start(List.of());
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void checksNeverFailOpen() {
        assertThatThrownBy(() -> shop.createDatabase("v1", "default", "large", Map.of("size", 101)))
                .hasMessageContaining("too large");
        assertThatThrownBy(() -> shop.createDatabase("v1", "default", "unlucky", Map.of("size", 13)))
                .hasMessageContaining("the check has crashed");
    }

    @Test
    void quotasGarbageCollectionAndNamespaceDeletionCoverItsKinds() {
        shop.admin.raw("/api/v1/namespaces", "POST", Map.of("metadata", Map.of("name", "team")));
        shop.admin.raw(
                "/api/v1/namespaces/team/resourcequotas",
                "POST",
                Map.of(
                        "metadata",
                        Map.of("name", "two"),
                        "spec",
                        Map.of("hard", Map.of("count/databases.example.com", "2"))));
        eventually(() -> assertThat(
                        shop.get("/api/v1/namespaces/team/resourcequotas/two").at("/status/used"))
                .hasSize(1));
        shop.createDatabase("v1", "team", "a", Map.of("size", 1));
        shop.createDatabase("v1", "team", "b", Map.of("size", 1));
        shop.awaitReconciledBy("first", "team", "a");
        assertThatThrownBy(() -> shop.createDatabase("v1", "team", "c", Map.of("size", 1)))
                .hasMessageContaining("exceeded quota");

        shop.admin.raw("/apis/example.com/v1/namespaces/team/databases/a", "DELETE", null);
        eventually(() -> assertThat(shop.admin.raw("/api/v1/namespaces/team/configmaps/a"))
                .isNull());

        shop.admin.raw("/api/v1/namespaces/team", "DELETE", null);
        eventually(() -> assertThat(shop.admin.raw("/api/v1/namespaces/team")).isNull());
        assertThat(shop.admin.raw("/apis/example.com/v1/namespaces/team/databases/b"))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "view, list, true",
        "view, create, false",
        "edit, list, true",
        "edit, create, false",
        "admin, create, true"
    })
    void builtInRolesFollowTheChart(String role, String verb, boolean allowed) {
        eventually(() -> assertThat(shop.admin.rbac().clusterRoles().withName(role).get().getRules().stream()
                        .anyMatch(rule -> rule.getResources().contains("databases")
                                && rule.getVerbs().contains(verb)))
                .isEqualTo(allowed));
    }

    @Test
    void operatorsHaveOnlyTheirGeneratedPermissions() {
        KubernetesClient client = shop.context.getBean(KubernetesClient.class);

        assertThat(client.configMaps().inAnyNamespace().list().getItems()).isNotEmpty();
        assertThatThrownBy(() -> client.secrets().inAnyNamespace().list())
                .hasMessageContaining("system:serviceaccount:davit-system:application");
        assertThatThrownBy(() -> client.raw("/davit/application/explain/resources/uid/default/a"))
                .hasMessageContaining("forbidden");
    }

    @Test
    void operatorsMayKeepFilesBesideTheEmbeddedStore() {
        assertThat(shop.context
                        .getBean(OperatorCluster.class)
                        .dataDirectory()
                        .orElseThrow()
                        .resolve("store"))
                .isDirectory();
    }

    @Test
    void servesOnlyTheGenericKinds() {
        assertThat(shop.get("/api/v1").findValuesAsString("name"))
                .filteredOn(name -> !name.contains("/"))
                .containsExactlyInAnyOrder(
                        "configmaps", "events", "namespaces", "resourcequotas", "secrets", "serviceaccounts");
        assertThat(shop.get("/apis").findValuesAsString("name"))
                .contains("example.com", "coordination.k8s.io")
                .doesNotContain("batch", "autoscaling");
        assertThat(shop.admin.raw("/apis/apps/v1/deployments")).isNull();
    }

    @Test
    @Tag("slow")
    void startsLazilyEvenIfTheWebhooksAreCreatedBeforeTheServer() throws IOException {
        BeanFactoryPostProcessor order =
                beans -> beans.getBeanDefinition("davitServer").setDependsOn("davitWebhooks");

        try (RunningShop lazy = build.start(List.of(order), "--spring.main.lazy-initialization=true")) {
            lazy.createDatabase("v1", "default", "a", Map.of("size", 1));

            lazy.awaitReconciledBy("first", "default", "a");
            assertThatThrownBy(() -> lazy.createDatabase("v1", "default", "large", Map.of("size", 101)))
                    .hasMessageContaining("too large");
        }
    }

    @Test
    void actuatorHasTheMetricsOfTheServerAndItsStoreButNoNamespaces() {
        shop.createDatabase("v1", "default", "measured", Map.of("size", 1));

        eventually(() -> assertThat(
                        shop.context.getBean(PrometheusMeterRegistry.class).scrape())
                .containsPattern("apiserver_request_duration_seconds_sum.*resource=.databases")
                .doesNotContain("apiserver_request_duration_seconds_bucket")
                .containsPattern("etcd_request_duration_seconds_count.*resource=.databases")
                .containsPattern("apiserver_resource_objects.*resource=.databases")
                .containsPattern("davit_server_store_requests_total [1-9]")
                .contains("davit_server_store_connected 1")
                .doesNotContain("namespace=\"default\""));
    }

    @Test
    void rejectsANamedCluster() {
        assertThatThrownBy(() -> build.start(List.of(), "--davit.operator.kubeconfig=production"))
                .hasMessageContaining("davit.operator.kubeconfig does not apply");
    }

    @Test
    @Tag("slow")
    void thePortOpensLastAndClosesFirst() throws IOException {
        CompletableFuture<DavitServer> server = new CompletableFuture<>();
        List<Boolean> observed = new ArrayList<>();
        BeanPostProcessor capture = new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean instanceof DavitServer started) {
                    server.complete(started);
                }
                return bean;
            }
        };
        SmartLifecycle lateBean = new SmartLifecycle() {
            @Override
            public int getPhase() {
                return DEFAULT_PHASE - 1;
            }

            @Override
            public void start() {
                observed.add(acceptsConnections(server.resultNow()));
            }

            @Override
            public void stop() {
                observed.add(acceptsConnections(server.resultNow()));
            }

            @Override
            public boolean isRunning() {
                return !observed.isEmpty();
            }
        };

        try (RunningShop running = build.start(List.of(capture, lateBean))) {
            observed.add(acceptsConnections(server.resultNow()));
        }

        assertThat(observed).containsExactly(false, true, false);
    }

    private static boolean acceptsConnections(DavitServer server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", server.port()), 5000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    @Tag("slow")
    void workloadsAreAnOptionAndStayVisibleWithoutIt() throws IOException {
        ShopBuild withWorkload = ShopBuild.generate(Shops.Unrelated.class, "1.0", temp);
        try (Store store = MemoryStore.create()) {
            assertThatThrownBy(() -> withWorkload.start(List.of(store)))
                    .hasStackTraceContaining("Databases needs deployments.apps");

            try (RunningShop running = withWorkload.start(List.of(store), "--davit.standalone.workloads=true")) {
                running.createDatabase("v3", "default", "a", Map.of("size", 1));
                eventually(
                        () -> assertThat(running.admin.pods().list().getItems()).hasSize(1));
            }
            try (RunningShop running = withWorkload.start(List.of(store))) {
                assertThat(running.admin.pods().list().getItems()).hasSize(1);
            }
        }
    }
}

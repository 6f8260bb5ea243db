package io.davit.operator.runtime;

import static io.davit.operator.Resources.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.HomeCluster;
import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One application serves two clusters, each of which has a resource of the same name. */
class SeveralClustersTest {

    @Operator(name = "databases")
    static class Databases {
        final Map<String, String> databases = new ConcurrentHashMap<>();
        final List<String> seeded = new CopyOnWriteArrayList<>();

        @External
        void database(Item item, HomeCluster cluster, ExternalIdentity identity) {
            databases.put(cluster.name() + "_" + name(item), identity.idempotencyKey());
        }

        @Cleanup("database")
        void drop(Item item, HomeCluster cluster) {
            databases.remove(cluster.name() + "_" + name(item));
        }

        @Task
        void seed(Item item, HomeCluster cluster) {
            seeded.add(cluster.name());
        }

        @Desired
        ConfigMap settings(Item item, HomeCluster cluster) {
            return new ConfigMapBuilder().addToData("cluster", cluster.name()).build();
        }
    }

    @AutoClose
    private final TestServer eu = new TestServer();

    @AutoClose
    private final TestServer us = new TestServer();

    @TempDir
    Path directory;

    @BeforeEach
    void installCrds() {
        eu.installCrds(Item.class);
        us.installCrds(Item.class);
    }

    @Test
    void eachResourceHasItsOwnDatabaseAndIdempotencyKey() throws IOException {
        try (var application = eu.startApplication(List.of(Databases.class), listed("eu", eu), listed("us", us))) {
            Databases operator = application.getBean(Databases.class);
            Item european = createOrders(eu);
            createOrders(us);

            assertThat(operator.databases).containsOnlyKeys("eu_orders", "us_orders");
            assertThat(operator.databases.values()).doesNotHaveDuplicates();
            assertThat(operator.seeded).containsExactly("eu", "us");
            assertThat(new Items(us).get(ConfigMap.class, "orders").getData()).containsEntry("cluster", "us");

            eu.client().resource(european).delete();
            TestServer.await(
                    "the deletion",
                    () -> new Items(eu).find(Item.class, "orders").isEmpty());
            assertThat(operator.databases).containsOnlyKeys("us_orders");
        }
    }

    @Test
    void addingASecondClusterKeepsTheKeysOfTheFirst() throws IOException {
        Map<String, String> before;
        try (var application = eu.startApplication(List.of(Databases.class))) {
            createOrders(eu);
            before = application.getBean(Databases.class).databases;
            assertThat(before).containsOnlyKeys("default_orders");
        }

        try (var application = eu.startApplication(List.of(Databases.class), listed("default", eu), listed("us", us))) {
            Databases operator = application.getBean(Databases.class);
            createOrders(us);
            TestServer.await("the call after the restart", () -> operator.databases.size() == 2);

            assertThat(operator.databases).containsAllEntriesOf(before);
            assertThat(operator.seeded).containsExactly("us");
        }
    }

    private static Item createOrders(TestServer server) {
        return new Items(server).applyAndAwaitReconciled("databases", "orders", "small");
    }

    /** Returns the property that lists a cluster. */
    private String listed(String name, TestServer server) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve(name), """
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: test, namespace: default}}]
            clusters: [{name: test, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
            users: [{name: test, user: {token: "%s"}}]
            """.formatted(
                        server.config().getMasterUrl(), server.config().getOauthToken()));
        return "davit.operator.clusters.%s.kubeconfig=%s".formatted(name, kubeconfig);
    }
}

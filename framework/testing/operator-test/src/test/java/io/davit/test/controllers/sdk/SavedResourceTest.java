package io.davit.test.controllers.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.diagnosis.ResourceDiagnosis;
import io.davit.diagnosis.export.SavedResource;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.OperatorPods;
import io.davit.diagnosis.tree.PodConnection;
import io.davit.diagnosis.tree.TreeReader;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Selection;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.operator.runtime.explain.ResourceReport;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Breaks a resource, explains and saves it as {@code davit explain} does, and loads the file. */
@Tag("slow")
@OperatorTest(SavedResourceTest.Shops.class)
class SavedResourceTest {

    private static final String TOKEN = "tok-4f9a1c7e22";
    private static final String PASSWORD = "generated-8d31b0";
    private static final String API_KEY = "key-only-in-the-state";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Shops.class)
    static class Application {}

    @Group("saved.example.com")
    @Version("v1")
    public static class Shop extends CustomResource<Shop.Spec, Shop.Status> implements Namespaced {
        public record Spec(String disk) {}

        public record Status(String account) {}
    }

    public record Account(String id, String apiKey) {}

    @Operator
    static class Shops {
        static final AtomicInteger CREATED_ACCOUNTS = new AtomicInteger();
        static volatile boolean closable = true;

        @Related
        Ref<Secret> login(Shop shop) {
            return Ref.to("login");
        }

        @Related
        Selection<ConfigMap> themes(Shop shop) {
            return Selection.labelled(Map.of("theme", "true", "active", "true"));
        }

        @Desired
        Secret credentials(Shop shop, Optional<Secret> credentials) {
            String password =
                    credentials.map(it -> it.getData().get("password")).orElse(encode(PASSWORD));
            return new SecretBuilder()
                    .addToData("user", encode("shop"))
                    .addToData("password", password)
                    .build();
        }

        @Desired(anyNamespace = true)
        ConfigMap listing(Shop shop, Secret login) {
            String token = new String(Base64.getDecoder().decode(login.getData().get("token")), UTF_8);
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName(shop.getMetadata().getName() + "-listing")
                    .endMetadata()
                    .addToData("header", "Bearer " + token)
                    .build();
        }

        @Desired
        PriorityClass priority(Shop shop) {
            return new PriorityClassBuilder()
                    .withNewMetadata()
                    .withName("shop-" + shop.getMetadata().getName())
                    .endMetadata()
                    .withValue(1)
                    .build();
        }

        @Desired
        Deployment server(
                Shop shop, @RestartOnChange Secret credentials, @RestartOnChange Secret login, List<ConfigMap> themes) {
            Map<String, String> labels = Map.of("shop", shop.getMetadata().getName());
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(labels)
                    .endSelector()
                    .withNewTemplate()
                    .withNewMetadata()
                    .withLabels(labels)
                    .endMetadata()
                    .withNewSpec()
                    .withNodeSelector(
                            shop.getSpec().disk().isEmpty()
                                    ? Map.of()
                                    : Map.of("disk", shop.getSpec().disk()))
                    .addNewContainer()
                    .withName("app")
                    .withImage("app")
                    .withArgs("--themes=" + themes.size())
                    .endContainer()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        @External
        Account account(Shop shop, Optional<Account> account) {
            return account.orElseGet(() -> new Account("account-" + CREATED_ACCOUNTS.incrementAndGet(), API_KEY));
        }

        @Cleanup("account")
        void close(Shop shop) {
            if (!closable) {
                throw new Stalled("UnpaidInvoices", "the account has unpaid invoices");
            }
        }

        @Reported
        Shop.Status status(Shop shop, Account account) {
            return new Shop.Status(account.id());
        }
    }

    private record Explained(String text, SavedResource saved) {}

    @Autowired
    Operators operators;

    @BeforeEach
    void createInputs(TestCluster cluster) {
        Shops.closable = true;
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata:
                  name: login
                  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"token":"former-token"}}'}
                stringData: {token: %s}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: dark, labels: {theme: "true", active: "true"}}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: retired, labels: {theme: "true"}}}
                """.formatted(TOKEN));
    }

    @Test
    void decidesAsBeforeWithoutTheSecrets(TestCluster cluster, KubernetesClient client) {
        Shop shop = cluster.apply(shop("stuck", "fast"));
        cluster.awaitIdle();
        cluster.advance(Duration.ofSeconds(15));
        cluster.awaitReason(shop, "Unschedulable");
        cluster.awaitIdle();
        Deployment server = cluster.get(Deployment.class, "stuck");
        String account = cluster.get(Shop.class, "stuck").getStatus().account();

        Explained explained = explain(cluster, client, "stuck");

        assertThat(explained.text().lines().findFirst().orElseThrow())
                .matches("Shop \\S+/stuck is not ready: Pod \\S+: it has no node: .*node affinity/selector.*");
        assertThat(explained.text())
                .contains(
                        "- ConfigMap default/stuck-listing",
                        "- PriorityClass shop-stuck",
                        "/login (related)",
                        "/dark (related)")
                .contains("/shops-0, because", "created Deployment")
                .doesNotContain("retired", "could not be read");
        assertThat(explained.saved().json())
                .doesNotContain(TOKEN, encode(TOKEN), PASSWORD, encode(PASSWORD), API_KEY, "former-token")
                .doesNotContain(cluster.get(Secret.class, "login").getMetadata().getUid())
                .doesNotContain(cluster.get(Shop.class, "stuck")
                        .getMetadata()
                        .getAnnotations()
                        .get("shops.saved.example.com/external-state"));
        assertThat(explained.saved().notes())
                .contains("Also replaced: copies of Secret values in ConfigMap default/stuck-listing.")
                .noneMatch(note -> note.startsWith("Incomplete"));

        cluster.delete(shop);
        cluster.awaitDeleted(shop);
        int accounts = Shops.CREATED_ACCOUNTS.get();
        Shop loaded = cluster.load(explained.saved().json().replace(cluster.namespace(), "production"));

        TestCluster production = cluster.in("production");
        assertThat(loaded.getMetadata().getUid()).isEqualTo(shop.getMetadata().getUid());
        assertThat(loaded.getStatus().account()).isEqualTo(account);
        assertThat(Shops.CREATED_ACCOUNTS).hasValue(accounts);
        cluster.awaitReason(loaded, "Unschedulable");
        assertThat(production.get(Deployment.class, "stuck")).satisfies(same -> {
            assertThat(same.getSpec()).isEqualTo(server.getSpec());
            assertThat(same.getStatus()).isEqualTo(server.getStatus());
        });
        // Only the constant in the Secret is put back.
        assertThat(operators
                        .reports(Key.of(loaded), loaded.getMetadata().getUid())
                        .getFirst()
                        .reconciles())
                .flatExtracting(ResourceReport.Reconcile::actions)
                .filteredOn(action -> !action.startsWith("called"))
                .containsExactly("changed Secret production/stuck (data.user)");

        production.simulateReady(Deployment.class, "stuck");
        cluster.awaitReady(loaded);
    }

    @Test
    void reproducesAStuckDeletionInTheOriginalNamespace(TestCluster cluster, KubernetesClient client) {
        Shop shop = cluster.awaitReady(cluster.apply(shop("closing", "")));
        Shops.closable = false;
        cluster.delete(shop);
        cluster.awaitReason(shop, "UnpaidInvoices");
        cluster.awaitIdle();

        Explained explained = explain(cluster, client, "closing");

        assertThat(explained.text().lines().findFirst().orElseThrow())
                .contains(
                        "closing is being deleted: its deletion waits for the finalizer",
                        "the account has unpaid invoices");
        assertThat(explained.text()).containsPattern("(?s)Recent reconciles.*created Deployment.*UnpaidInvoices");

        // The condition is the operator's own, and not the saved one.
        Shop loaded = cluster.load(explained.saved().json().replace("UnpaidInvoices", "Saved"));
        assertThat(loaded.isMarkedForDeletion()).isTrue();
        cluster.awaitReason(loaded, "UnpaidInvoices");

        Shops.closable = true;
        cluster.load(explained.saved().json());
        assertThat(cluster.find(Shop.class, "closing")).isEmpty();
    }

    @RepeatedTest(2)
    void leavesLoadedObjectsAloneAndRemovesThemAfterTheTest(TestCluster cluster) {
        assertThat(cluster.find(Namespace.class, "elsewhere")).isEmpty();
        cluster.awaitReady(cluster.apply(shop("running", "")));

        cluster.load("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: orphan
                  namespace: elsewhere
                  uid: "1"
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: gone, uid: "2"}]
                spec: {nodeName: node1, containers: [{name: app, image: app}]}
                status: {phase: Pending, message: as saved}
                ---
                apiVersion: v1
                kind: Event
                metadata: {name: old, namespace: elsewhere, uid: "3", creationTimestamp: "2020-01-01T00:00:00Z"}
                involvedObject: {kind: Pod, name: orphan, namespace: elsewhere, uid: "1"}
                lastTimestamp: "2020-01-01T00:00:00Z"
                """);

        TestCluster elsewhere = cluster.in("elsewhere");
        assertThat(elsewhere.get(Pod.class, "orphan").getStatus().getMessage()).isEqualTo("as saved");
        assertThat(elsewhere.list(Event.class)).hasSize(1);
    }

    /** The file is the unchanged output of that release's {@code davit explain --save}. */
    @Test
    void loadsAFileOfReleaseC958256b(TestCluster cluster) {
        int accounts = Shops.CREATED_ACCOUNTS.get();

        Shop loaded = cluster.load("/releases/c958256b/saved-shop.yaml");

        TestCluster saved = cluster.in(loaded.getMetadata().getNamespace());
        cluster.awaitReason(loaded, "Unschedulable");
        assertThat(saved.get(Deployment.class, "released").getMetadata().getGeneration())
                .isOne();
        saved.simulateReady(Deployment.class, "released");
        assertThat(cluster.awaitReady(loaded).getStatus().account()).isEqualTo("account-1");
        assertThat(Shops.CREATED_ACCOUNTS).hasValue(accounts);
    }

    @Test
    void rejectsFilesThatWereNotSaved(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.load(shop("plain", "")))
                .hasMessageContaining("Shop plain, which has no metadata.namespace");
        assertThatThrownBy(() -> cluster.load("{apiVersion: a.example.com/v1, kind: Other, metadata: {name: x}}"))
                .hasMessageContaining("Other x: the cluster has no such kind");
    }

    /** Stands in for the port forward with a connection to a listener in this JVM. */
    private Explained explain(TestCluster cluster, KubernetesClient client, String name) {
        String namespace = cluster.namespace();
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: shops-0, labels: {davit.io/explain-port: "9471"}}
                spec: {containers: [{name: operator, image: shops}]}
                """);
        KubernetesJson json = new KubernetesJson();
        try (ExplainServer server = new ExplainServer(operators::reports, json.mapper())) {
            InetSocketAddress address = server.listen(0).orElseThrow();
            assertThat(address.getAddress().isLoopbackAddress()).isTrue();
            PodConnection connection = (pod, port, request) -> {
                try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
                    socket.getOutputStream().write(request);
                    return socket.getInputStream().readAllBytes();
                }
            };
            ClusterReader reader = new ClusterReader(new ApiClient(client, json, Duration.ofMinutes(1)));
            LiveObject shop = reader.get(
                            reader.findType("saved.example.com/v1", "Shop").orElseThrow(), new Key(namespace, name))
                    .orElseThrow();
            assertThat(operators.reports(shop.key(), "another UID")).isEmpty();
            TreeReader.Result tree =
                    TreeReader.read(reader, new OperatorPods(reader, connection, null, namespace), shop);
            return new Explained(ResourceDiagnosis.explain(reader, tree), SavedResource.read(reader, tree, List.of()));
        }
    }

    private static String shop(String name, String disk) {
        return "{apiVersion: saved.example.com/v1, kind: Shop, metadata: {name: %s}, spec: {disk: '%s'}}"
                .formatted(name, disk);
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

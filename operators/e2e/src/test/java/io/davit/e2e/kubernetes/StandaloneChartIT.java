package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.standalone.ShopProject;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the project of {@code davit new --standalone} with its chart, on each store. */
@Tag("e2e")
class StandaloneChartIT {

    @TempDir
    static Path temp;

    private static Node node;
    private static ShopProject project;
    private static StandaloneBuild first;

    @BeforeAll
    static void build() throws Exception {
        node = new Node(temp.resolve("node"));
        node.start(System.getProperty("kubernetes.newest"));
        project = ShopProject.create(temp);
        project.addDependency("io.davit", "davit-storage-postgresql");
        project.addDependency("io.davit", "davit-storage-etcd");
        first = StandaloneBuild.of(project, "1.0.0", node);
    }

    @AfterAll
    static void stop() throws Exception {
        node.stop();
    }

    @Test
    void twoReplicasOnPostgresqlFailNoWrite() throws Exception {
        project.addFieldAndApiVersion();
        StandaloneBuild second = StandaloneBuild.of(project, "1.1.0", node);
        StandaloneRelease shop = StandaloneRelease.inNewNamespace(node, "shop");
        String values = shop.createPostgresql();
        shop.install(first, values);
        assertThat(
                        node.run(
                                "kubectl get crds,validatingwebhookconfigurations,mutatingwebhookconfigurations,clusterroles -o name"))
                .doesNotContain("databases", "shop");
        Node.eventually(() -> assertThat(node.get("poddisruptionbudget/shop -n shop")
                        .at("/status/disruptionsAllowed")
                        .asInt())
                .isOne());
        shop.copyAdminKubeconfig();
        ServiceTenant tenant = ServiceTenant.create(shop);

        assertThat(tenant.writeDuring("upgrade", () -> shop.install(second, values)))
                .isEmpty();
        assertThat(servedVersions(shop)).contains("v2");

        assertThat(tenant.writeDuring("rollback", shop::rollBack)).isEmpty();
        assertThat(servedVersions(shop)).isEqualTo("v1");

        assertThat(tenant.writeDuring("deletion", () -> deleteEachPod(shop))).isEmpty();
        tenant.assertNothingIsLost();
        assertThat(node.run("kubectl logs -n shop --selector app.kubernetes.io/name=shop --tail -1"))
                .contains("Provisioning")
                .doesNotContain(" ERROR ", "opensesame", "PRIVATE KEY");
        uninstall(shop);
    }

    @Test
    void theDefaultValuesKeepTheObjectsAndTheKeysThroughAReinstallation() throws Exception {
        node.provisionVolume("embedded", "5Gi");
        StandaloneRelease shop = StandaloneRelease.inNewNamespace(node, "embedded");

        assertThat(shop.install(first, "{}"))
                .contains("https://shop.embedded.svc:6443", "exec deployment/shop -- cat /tmp/kubeconfig", "shop-data");
        shop.copyAdminKubeconfig();
        createOrders(shop);
        assertThat(node.run("! helm upgrade shop %s -n embedded --set replicas=2".formatted(quote(first.chart()))))
                .contains("multiple replicas require a shared store");

        uninstall(shop);
        shop.install(first, "{}");

        shop.pointAtService("admin.kubeconfig");
        assertOrdersCannotShrink(shop);
        uninstall(shop);
    }

    @Test
    void replicasOnEtcdShareTheKeysOfASecret() throws Exception {
        StandaloneRelease shop = StandaloneRelease.inNewNamespace(node, "etcd");
        String url = "http://" + Node.ADDRESS + ":12379";
        try (RunningCommand _ = node.spawn(
                "exec etcd --data-dir %2$s --listen-client-urls %1$s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:12380"
                        .formatted(url, quote(shop.directory().resolve("etcd"))))) {
            createKeys(shop);

            shop.install(
                    first,
                    "{replicas: 2, probes: false, standalone: {store: etcd, etcd: {servers: ['%s']}}}".formatted(url));

            shop.copyAdminKubeconfig();
            createOrders(shop);
            deleteEachPod(shop);
            assertOrdersCannotShrink(shop);
            uninstall(shop);
        }
    }

    /** The jar creates the keys at its first start. */
    private static void createKeys(StandaloneRelease shop) throws Exception {
        try (RunningCommand _ = node.spawn(
                "cd %s; exec \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -jar %s/shop-*.jar --davit.server.port=0"
                        .formatted(quote(shop.directory()), quote(project.file("target"))))) {
            Node.eventually(() ->
                    assertThat(shop.directory().resolve("data/kubeconfig")).exists());
        }
        shop.run(Guide.readPage("embed.md")
                .commandContaining("--from-file data/pki")
                .replace("--namespace shop", "--namespace " + shop.namespace()));
    }

    private static void createOrders(StandaloneRelease shop) throws IOException, InterruptedException {
        shop.kubectl("apply -f " + quote(project.file("src/test/resources/orders.yaml")));
        shop.kubectl("wait database/orders --for condition=Ready --timeout 2m");
    }

    private static void assertOrdersCannotShrink(StandaloneRelease shop) throws IOException, InterruptedException {
        assertThat(
                        shop.run(
                                "! kubectl --kubeconfig admin.kubeconfig patch database orders --type merge -p '{\"spec\": {\"gigabytes\": 1}}'"))
                .contains("a database cannot shrink");
    }

    private static void deleteEachPod(StandaloneRelease shop) throws IOException, InterruptedException {
        for (String pod : shop.pods()) {
            node.run("kubectl delete %s -n %s".formatted(pod, shop.namespace()));
            shop.awaitRollout();
        }
    }

    private static String servedVersions(StandaloneRelease shop) throws IOException, InterruptedException {
        return shop.kubectl("get crd databases.example.com -o 'jsonpath={.spec.versions[*].name}'");
    }

    private static void uninstall(StandaloneRelease shop) throws IOException, InterruptedException {
        node.run("helm uninstall shop -n " + shop.namespace());
        Node.eventually(() -> assertThat(shop.pods()).isEmpty());
    }
}

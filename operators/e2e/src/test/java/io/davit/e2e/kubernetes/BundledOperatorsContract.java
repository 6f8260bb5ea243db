package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static io.davit.e2e.kubernetes.Node.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What the bundled operators must do on a real node, with the built images and the charts' default values, RBAC and memory limits. Every test also fails on
 * {@link IncidentCollector}. The tests share one cluster: etcd's changes are recorded while the others run.
 */
@Tag("e2e")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
abstract class BundledOperatorsContract {

    private static final List<String> IMAGES =
            List.of("davit-backup", "davit-etcd-snapshot", "davit-hpa", "davit-admission-webhooks");

    private static final String MARKER_KEY = "/registry/configmaps/default/marker";

    /** The hooks write to the volume, so the backup must contain the file of the pre hook, but not that of the post hook. */
    private static final String SHOP_SOURCES = """
            sources:
            - {namespaces: [shop], volumes: {}}
            - command:
                name: photo
                namespace: shop
                podSelector: {matchLabels: {app: web}}
                dump: [head, -c, "10000000", /uploads/photos/raw]
                restore: [sh, -c, cat > /dev/shm/dump]
                claimNames: [none]
            hooks:
              pre:
              - {name: freeze, namespace: shop, podSelector: {matchLabels: {app: web}}, command: [sh, -c, echo frozen > /uploads/pre]}
              post:
              - {name: thaw, namespace: shop, podSelector: {matchLabels: {app: web}}, command: [sh, -c, echo thawed > /uploads/post]}
            """;

    Node node;
    IncidentCollector incidents;
    S3Server objectStore;

    abstract String kubernetesVersion();

    /** Installs all four operators. */
    abstract void install() throws IOException, InterruptedException;

    /** Upgrades the webhook service's release with more values of its chart. */
    abstract void configurePolicies(String values) throws IOException, InterruptedException;

    /** As {@code NAMESPACE:NAME}. */
    abstract String backupServiceAccount();

    abstract int volumeMegabytes();

    @BeforeAll
    void startAndInstall(@TempDir Path directory) throws Exception {
        node = new Node(directory);
        incidents = new IncidentCollector(node);
        node.start(kubernetesVersion());
        for (String image : IMAGES) {
            node.importImage(image);
        }
        install();
        node.run("kubectl wait deployments --all --all-namespaces --for condition=Available --timeout 5m");
        objectStore = S3Server.start(node);
    }

    @AfterEach
    void assertNoIncidents() throws Exception {
        assertThat(incidents.collect()).isEmpty();
    }

    @AfterAll
    void stop() throws Exception {
        node.stop();
    }

    @Test
    @Order(10)
    @Tag("main-job")
    void takesAVerifiedSnapshotOfEtcd() throws Exception {
        Guide guide = Guide.readPage("etcd-snapshots.md");
        node.run("""
                cd %s
                cp healthcheck-client.crt tls.crt
                cp healthcheck-client.key tls.key
                %s
                """.formatted(
                quote(node.directory().resolve("pki/etcd")), guide.commandContaining("secret generic etcd-client")));
        node.apply(guide.yamlContaining("kind: EtcdSnapshotSchedule")
                .replaceFirst("endpoints: .*", "endpoints: ['https://" + Node.ADDRESS + ":2379']"));

        eventually(() -> assertThat(node.get("etcdsnapshots").path("items")).isNotEmpty());
        String snapshot = node.get("etcdsnapshots").at("/items/0/metadata/name").asString();
        node.awaitCondition("etcdsnapshot/" + snapshot, "Verified");
        node.awaitCondition("etcdsnapshotschedule/main", "ChangesKept");
    }

    @Test
    @Order(20)
    @Tag("main-job")
    void restoresADeletedNamespaceWithTheDataOfItsVolume() throws Exception {
        Guide guide = Guide.readPage("backup.md");
        ShopApplication shop = new ShopApplication(node);
        shop.deploy(volumeMegabytes());
        String before = shop.readPasswordAndChecksums();
        node.run("kubectl create rolebinding davit-edit --clusterrole=edit -n shop --serviceaccount="
                + backupServiceAccount());
        node.apply(guide.yamlContaining("kind: Backup\n").replaceFirst("  source: shop.*\n", SHOP_SOURCES.indent(2)));
        runBackup("nightly");
        assertThat(node.directory().resolve("buckets/backups/clusters/west/restic"))
                .isDirectoryRecursivelyContaining("glob:**/snapshots/*");
        assertThat(shop.exec("cat /uploads/pre /uploads/post")).isEqualToIgnoringWhitespace("frozen thawed");

        shop.destroy();
        node.run("kubectl create clusterrolebinding restore --clusterrole=cluster-admin --serviceaccount="
                + backupServiceAccount());
        try {
            node.apply(Guide.readPage("restore.md").yamlContaining("kind: Restore"));
            assertThat(node.awaitCondition("restore/shop-again", "Ready").toString())
                    .doesNotContain(VolumeCluster.FALLBACK_WARNING);
        } finally {
            node.run("kubectl delete clusterrolebinding restore");
        }

        assertThat(shop.exec("cat /uploads/pre && rm /uploads/pre")).contains("frozen");
        assertThat(shop.readPasswordAndChecksums()).isEqualTo(before).contains("/uploads/photos/raw");
        assertThat(shop.exec("md5sum < /dev/shm/dump"))
                .isEqualTo(shop.exec("head -c 10000000 /uploads/photos/raw | md5sum"));
    }

    @Test
    @Order(30)
    void cliRestoresIntoAnotherNamespace() throws Exception {
        node.apply(Guide.readPage("backup.md")
                .yamlContaining("kind: Backup\n")
                .replace("nightly", "objects")
                .replace("source: shop", "sources: [{namespaces: [shop], excludedResources: [volumes]}]"));
        runBackup("objects");

        objectStore.runDavit("backup restore objects --map shop=shop-copy --kubeconfig \"$KUBECONFIG\"");

        assertThat(node.get("secret/login --namespace shop-copy").path("data"))
                .isEqualTo(node.get("secret/login --namespace shop").path("data"));
        node.run("kubectl delete namespace shop-copy --wait=false");
    }

    @Test
    @Order(35)
    void listsAndDeletesAStoredRun() throws Exception {
        String list = "kubectl get storedruns --selector davit.io/backup-name=objects --output name";
        eventually(() -> assertThat(node.run(list)).contains("objects-1"));

        node.apply(withOffsiteLocation("""
                apiVersion: davit.io/v1
                kind: BackupRunDeletion
                metadata: {name: objects}
                spec:
                  backup: objects
                  run: objects-1
                  allowLastVerified: true
                """));
        node.awaitCondition("backuprundeletion/objects", "Ready");

        eventually(() -> assertThat(node.run(list)).doesNotContain("objects-1"));
        assertThat(objectStore.runDavit("backup list")).contains("nightly-1").doesNotContain("objects-1");
    }

    @Test
    @Order(50)
    void verifiesABackupOfTheWholeCluster() throws Exception {
        node.apply(withOffsiteLocation("""
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: cluster}
                spec:
                  sources: [{cluster: true, excludedResources: [volumes]}]
                """));

        runBackup("cluster");
    }

    @Test
    @Order(60)
    @Tag("main-job")
    void restoresEtcdSnapshotWithSubsequentChanges() throws Exception {
        node.run("kubectl create configmap marker");
        String restored = quote(node.directory().resolve("restored"));

        eventually(() -> {
            node.run("rm -rf " + restored);
            objectStore.runDavit("etcd restore --data-dir " + restored);
            node.run("grep --quiet %s %s/member/snap/db".formatted(MARKER_KEY, restored));
        });

        try (var _ = node.spawn(
                "etcd --data-dir %s --listen-client-urls %2$s --advertise-client-urls %2$s --listen-peer-urls http://127.0.0.1:22380"
                        .formatted(restored, "http://127.0.0.1:22379"))) {
            eventually(() -> assertThat(node.run("etcdctl --endpoints 127.0.0.1:22379 get --keys-only " + MARKER_KEY))
                    .contains(MARKER_KEY));
        }
    }

    @Test
    @Order(70)
    @Tag("main-job")
    void warnsByDefaultAndDeniesWhenConfigured() throws Exception {
        String createPod =
                "kubectl run web --image nginx --overrides '{\"spec\": {\"hostNetwork\": true}}' --dry-run=server";
        assertThat(node.run(createPod)).contains("Warning:", "(image-tags)", "hostNetwork");

        configurePolicies(Guide.readPage("webhook-service.md").yamlContaining("host-access: Deny"));

        eventually(() -> assertThat(node.run("! " + createPod)).contains("denied the request", "host-access"));
    }

    /** The two schedules cover the whole day. */
    @Test
    @Order(75)
    @Tag("main-job")
    void scalesAWorkloadFromZero() throws Exception {
        node.run("kubectl create deployment worker --image nginx:1.29 --replicas 0");

        node.apply("""
                apiVersion: davit.io/v1
                kind: Autoscaler
                metadata: {name: worker}
                spec:
                  scaleTargetRef: {name: worker}
                  minReplicas: 0
                  maxReplicas: 5
                  schedules:
                  - {start: "0 0 * * *", end: "0 13 * * *", timeZone: UTC, replicas: 2}
                  - {start: "0 12 * * *", end: "0 1 * * *", timeZone: UTC, replicas: 2}
                """);

        node.awaitCondition("autoscaler/worker", "Ready");
        node.run("kubectl wait deployment/worker --for jsonpath={.status.readyReplicas}=2 --timeout 2m");
    }

    @Test
    @Order(80)
    void everyOperatorServesMetrics() throws Exception {
        List<JsonNode> operators = node.get("pods --all-namespaces")
                .path("items")
                .valueStream()
                .filter(pod -> pod.at("/spec/containers/0/image").asString().startsWith(Node.REGISTRY))
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .toList();

        assertThat(operators)
                .hasSizeGreaterThanOrEqualTo(IMAGES.size())
                .allSatisfy(pod -> assertThat(pod.at("/spec/nodeSelector")
                                .path("kubernetes.io/os")
                                .asString(""))
                        .isEqualTo("linux"))
                .allSatisfy(pod -> assertThat(node.run("curl --silent --show-error http://%s:8081/actuator/prometheus"
                                .formatted(pod.at("/status/podIP").asString())))
                        .contains("jvm_memory_used_bytes"));
    }

    @Test
    @Order(90)
    void reportsNoFailedHpaConditions() throws Exception {
        // The chart's canary HPA has no conditions until a controller has evaluated it.
        eventually(() -> assertThat(
                        node.get("horizontalpodautoscalers --all-namespaces").path("items"))
                .isNotEmpty()
                .allSatisfy(hpa -> assertThat(hpa.at("/status/conditions").findValuesAsString("reason"))
                        .contains("SucceededGetScale")
                        .noneMatch(reason -> reason.startsWith("Failed"))));
    }

    void runBackup(String name) throws IOException, InterruptedException {
        node.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: %1$s-1}, spec: {backupRef: {name: %1$s}}}"
                        .formatted(name));
        node.awaitCondition("backuprun/" + name + "-1", "Verified");
    }

    /** The chart's operator has no directory, so each Backup and Restore names a location. The spec must come last. */
    static String withOffsiteLocation(String manifest) {
        return manifest + "  locationRef: {name: offsite}\n";
    }
}

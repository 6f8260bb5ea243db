package io.davit.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.content.ObjectJson;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.springframework.test.context.ContextConfiguration;

/** A restore changes only what it was asked to, and reports what it could not bring back as it was. */
@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
class RestoreSafetyTest {

    private TestCluster cluster;
    private KubernetesClient client;
    private ClusterClient api;
    private String namespace;

    @BeforeEach
    void connect(TestCluster testCluster, KubernetesClient kubernetes, TestInfo test) {
        namespace = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        testCluster.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(namespace));
        cluster = testCluster.in(namespace);
        cluster.awaitIdle();
        // An allocated health check port is an internal error, which the client retries.
        client = kubernetes
                .newClient(
                        new RequestConfigBuilder(kubernetes.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(4)
                                .withRequestRetryBackoffInterval(5)
                                .build())
                .adapt(KubernetesClient.class);
        api = ClusterClient.of(client, Duration.ofMinutes(1));
    }

    private InMemoryRun backUp() {
        InMemoryRun run = new InMemoryRun();
        run.commit(new BackupCapture(client, api)
                .captureWithoutBackupRun(
                        BackupFixtures.backupOf(BackupFixtures.objectSource(namespace, null)), run, any -> {})
                .metadata());
        return run;
    }

    private Restore.Status restore(InMemoryRun run, String spec) {
        Restore restore = new KubernetesJson().serialization().unmarshal("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: back}
                spec: {backup: nightly, %s}
                """.formatted(spec), Restore.class);
        Restore.Status status = new ClusterRestorer(client, api).restore(restore, run, any -> {});
        assertThat(status.failed()).as(status.toString()).isZero();
        return status;
    }

    private String namespaceMappingYaml() {
        return "namespaceMapping: {%1$s: %1$s-copy}".formatted(namespace);
    }

    /** Backs up a PVC that is bound to the PV of the namespace's name, beside a smaller PV that fits, too. */
    private InMemoryRun backUpBoundPvc() {
        for (String volume : new String[] {namespace + ": 2Gi", namespace + "-payroll: 1Gi"}) {
            cluster.apply("""
                    apiVersion: v1
                    kind: PersistentVolume
                    metadata: {name: %s}
                    spec:
                      capacity: {storage: %s}
                      storageClassName: %s
                      accessModes: [ReadWriteOnce]
                      persistentVolumeReclaimPolicy: Retain
                      hostPath: {path: /srv}
                    """.formatted(volume.replaceFirst(":.*", ""), volume.replaceFirst(".*: ", ""), namespace));
        }
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: orders}
                spec: {storageClassName: %1$s, volumeName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace));
        assertThat(awaitBoundVolumeName()).isEqualTo(namespace);
        return backUp();
    }

    private String awaitBoundVolumeName() {
        return cluster.await(
                        PersistentVolumeClaim.class,
                        "orders",
                        claim -> "Bound".equals(claim.getStatus().getPhase()))
                .getSpec()
                .getVolumeName();
    }

    private void deletePvc() {
        cluster.delete(cluster.get(PersistentVolumeClaim.class, "orders"));
        awaitVolumePhase("Released");
    }

    private void awaitVolumePhase(String phase) {
        client.persistentVolumes()
                .withName(namespace)
                .waitUntilCondition(volume -> phase.equals(volume.getStatus().getPhase()), 30, TimeUnit.SECONDS);
    }

    private void patchVolume(String spec) {
        api.send(
                "PATCH",
                "/api/v1/persistentvolumes/" + namespace,
                "application/merge-patch+json",
                ObjectJson.parseNode("{\"spec\":" + spec + "}"),
                JsonNode.class);
    }

    @Test
    void bindsAPvcToItsAvailablePv() {
        InMemoryRun run = backUpBoundPvc();
        deletePvc();
        patchVolume("{\"claimRef\":null}");

        assertThat(restore(run, "").warnings()).isNull();
        assertThat(awaitBoundVolumeName()).isEqualTo(namespace);
    }

    @Test
    void rebindsAReleasedVolume() {
        InMemoryRun run = backUpBoundPvc();
        deletePvc();

        assertThat(restore(run, "").changes())
                .extracting(Change::detail)
                .contains("bound to the Released PV %s again".formatted(namespace));
        assertThat(awaitBoundVolumeName()).isEqualTo(namespace);
    }

    @Test
    void reportsAPvcWhosePvIsBoundElsewhere() {
        InMemoryRun run = backUpBoundPvc();
        deletePvc();
        patchVolume("{\"claimRef\":{\"name\":\"other\"}}");

        assertThat(restore(run, "").warnings())
                .singleElement(STRING)
                .contains("stays pending", "is Released", namespace + "/other");
        assertThat(cluster.get(PersistentVolumeClaim.class, "orders").getSpec().getVolumeName())
                .isEqualTo(namespace);
    }

    @Test
    void dryRunIntoANewNamespaceReportsAPendingPvcAndTheWayOut() {
        InMemoryRun run = backUpBoundPvc();
        String dryRun = "dryRun: true, " + namespaceMappingYaml();

        assertThat(restore(run, dryRun).warnings())
                .singleElement(STRING)
                .contains("stays pending", "remove spec.volumeName with patches");
        String patch = ", patches: [{target: {kind: PersistentVolumeClaim}, patch: 'spec: {volumeName: null}'}]";
        assertThat(restore(run, dryRun + patch).warnings()).isNullOrEmpty();
    }

    @Test
    void pvcInMappedNamespaceDoesNotBindToExistingPv() {
        InMemoryRun run = backUpBoundPvc();
        String path = "/api/v1/persistentvolumes/" + namespace;
        ObjectNode volume = ObjectJson.read(path, api.readBytes(path));
        volume.withObject("/metadata/labels").put("tier", "gold");
        run.add("objects/core/v1/persistentvolumes/" + namespace, ObjectJson.write(volume));

        assertThat(restore(run, "conflictPolicy: Update, " + namespaceMappingYaml())
                        .warnings())
                .singleElement(STRING)
                .contains("stays pending");
        PersistentVolume original =
                client.persistentVolumes().withName(namespace).get();
        assertThat(original.getSpec().getClaimRef().getNamespace()).isEqualTo(namespace);
        assertThat(cluster.in(namespace + "-copy")
                        .get(PersistentVolumeClaim.class, "orders")
                        .getSpec()
                        .getVolumeName())
                .isEqualTo("%1$s-%1$s-copy".formatted(namespace));
    }

    @Test
    void namespaceMappingRewritesReferencesToSourceNamespace() throws IOException {
        String manifest = """
                ---
                # Source: shop/templates/settings.yaml 🛒
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings, namespace: %s}
                data: {mode: 0755}
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                """;
        String role = """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: shop, namespace: %s}
                """.formatted(namespace);
        ObjectNode release = ObjectJson.newObject().put("namespace", namespace);
        release.put("manifest", manifest.formatted(namespace) + role);
        release.putArray("hooks").addObject().put("manifest", role);
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: sh.helm.release.v1.shop.v1}
                type: helm.sh/release.v1
                stringData: {release: "%2$s"}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings, annotations: {meta.helm.sh/release-namespace: %1$s}}
                data: {database: db.%1$s.svc}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: all}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
                subjects:
                - {kind: Group, name: "system:serviceaccounts:%1$s"}
                - {kind: User, name: "system:serviceaccount:%1$s:ci"}
                - {kind: Group, name: "system:serviceaccounts:%1$s2"}
                """.formatted(namespace, encodeHelmRelease(release)));
        InMemoryRun run = backUp();

        Restore.Status status = restore(run, namespaceMappingYaml());

        String target = namespace + "-copy";
        TestCluster copy = cluster.in(target);
        JsonNode moved = decodeHelmRelease(copy.get(Secret.class, "sh.helm.release.v1.shop.v1"));
        assertThat(moved.path("namespace").asText()).isEqualTo(target);
        assertThat(moved.path("manifest").asText()).isEqualTo(manifest.formatted('"' + target + '"'));
        assertThat(moved.path("hooks")).isEmpty();
        assertThat(copy.get(ConfigMap.class, "settings").getMetadata().getAnnotations())
                .containsEntry("meta.helm.sh/release-namespace", target);
        assertThat(copy.get(RoleBinding.class, "all").getSubjects())
                .extracting(Subject::getName)
                .containsExactly(
                        "system:serviceaccounts:" + target,
                        "system:serviceaccount:" + target + ":ci",
                        "system:serviceaccounts:" + namespace + "2");
        assertThat(status.warnings())
                .hasSize(2)
                .anyMatch(warning -> warning.contains("ClusterRole shop"))
                .anyMatch(warning -> warning.endsWith("original namespace in data.database"));
        assertThat(restore(run, "conflictPolicy: Fail, " + namespaceMappingYaml())
                        .created())
                .isZero();
    }

    private static String encodeHelmRelease(JsonNode release) throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(ObjectJson.write(release));
        }
        return Base64.getEncoder().encodeToString(gzip.toByteArray());
    }

    private static JsonNode decodeHelmRelease(Secret secret) throws IOException {
        byte[] gzip = Base64.getDecoder()
                .decode(Base64.getDecoder().decode(secret.getData().get("release")));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            return ObjectJson.read("release", in.readAllBytes());
        }
    }

    @Test
    void keepsFreeNodePortsAndReportsReassignedPorts() {
        cluster.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: front}
                spec:
                  type: LoadBalancer
                  externalTrafficPolicy: Local
                  healthCheckNodePort: 30082
                  ports: [{name: a, port: 80, nodePort: 30080}, {name: b, port: 81, nodePort: 30081}]
                """);
        Service before = cluster.get(Service.class, "front");
        InMemoryRun run = backUp();
        cluster.delete(before);
        cluster.awaitDeleted(before);
        cluster.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: other}
                spec:
                  type: NodePort
                  clusterIP: %s
                  ports: [{name: a, port: 80, nodePort: 30081}, {name: b, port: 81, nodePort: 30082}]
                """.formatted(before.getSpec().getClusterIP()));

        Restore.Status status = restore(run, "");

        assertThat(cluster.get(Service.class, "front").getSpec().getPorts())
                .extracting(ServicePort::getNodePort)
                .startsWith(30_080);
        assertThat(status.warnings())
                .singleElement(STRING)
                .contains("was 30081", "was 30082")
                .doesNotContain("30080");
        assertThat(status.changes())
                .anyMatch(change -> String.valueOf(change.detail())
                        .contains("was " + before.getSpec().getClusterIP()));

        cluster.delete(cluster.get(Service.class, "other"));
        restore(run, "conflictPolicy: Update");
        assertThat(cluster.get(Service.class, "front").getSpec().getPorts())
                .extracting(ServicePort::getNodePort)
                .containsExactly(30_080, 30_081);
    }

    @Test
    void countsUnchangedObjectsAndOmitsOneShotObjects() {
        cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}");
        InMemoryRun run = backUp();
        long objects = run.paths().count();
        cluster.delete(cluster.get(ConfigMap.class, "prices"));
        run.add("objects/davit.io/v1/etcdrestores/" + namespace + "/last-year", "{}".getBytes(UTF_8));

        Restore.Status status = restore(run, "");

        assertThat(status.progress())
                .isEqualTo("restored %d of %d objects, %d of them unchanged, 1 not to be restored"
                        .formatted(objects, objects, objects - 1));
        assertThat(status.changes())
                .extracting(Change::action, Change::detail)
                .contains(tuple("Skipped", "it runs once, and would run again"));
    }

    @Test
    void warnsOfFiltersThatMatchNothing() {
        cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}");
        InMemoryRun run = backUp();

        assertThat(restore(run, "selector: {matchLabels: {app: none}}").warnings())
                .singleElement(STRING)
                .startsWith("nothing in the backup matches");
        assertThat(restore(run, "resources: [configmaps, deployment], namespaces: [%s, shpo]".formatted(namespace))
                        .warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).startsWith("namespaces: shpo matches nothing"),
                        warning -> assertThat(warning).startsWith("resources: deployment matches nothing"));
    }
}

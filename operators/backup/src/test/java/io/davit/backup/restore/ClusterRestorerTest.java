package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.TestSpecs;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.RunningCommand;
import io.davit.operator.client.ClusterClient;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

@OperatorTest
class ClusterRestorerTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private static final String SHOP_MANIFEST_TEMPLATE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s, labels: {team: sales}}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: default, namespace: %1$s, annotations: {owner: sales}}
            imagePullSecrets: [{name: key}]
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: prices, namespace: %1$s}
            data: {tea: "3"}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: key, namespace: %1$s}
            stringData: {password: swordfish}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: %1$s}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: %1$s}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    private ClusterClient api;

    @BeforeEach
    void connect(KubernetesClient client) {
        api = ClusterClient.of(client, Duration.ofMinutes(1));
    }

    private InMemoryRun capture(KubernetesClient client, Backup.Source... sources) {
        InMemoryRun run = new InMemoryRun();
        run.commit(new BackupCapture(client, api)
                .captureWithoutBackupRun(BackupFixtures.backupOf(sources), run, any -> {})
                .metadata());
        return run;
    }

    private static Restore newRestore(ConflictPolicy policy, @Nullable Map<String, String> mapping, boolean dryRun) {
        Restore restore = new Restore();
        restore.setMetadata(new ObjectMetaBuilder()
                .withNamespace("default")
                .withName("back")
                .withCreationTimestamp(Instant.now().minusSeconds(1).toString())
                .build());
        restore.setSpec(TestSpecs.restoreSpec(
                "nightly", null, null, null, mapping, null, null, null, policy, null, null, dryRun));
        return restore;
    }

    private void createShop(TestCluster cluster, String name) {
        cluster.apply(SHOP_MANIFEST_TEMPLATE.formatted(name));
        cluster.in(name).await(Deployment.class, "web", each -> each.getStatus().getReadyReplicas() == 2);
        cluster.awaitIdle();
    }

    @Test
    void restoresPodsWithMatchLabelKeysAndSkipsMirrorPods(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: spread, labels: {hash: one}}
                spec:
                  containers: [{name: web, image: nginx}]
                  topologySpreadConstraints:
                  - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}, matchLabelKeys: [hash]}
                """);
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource(cluster.namespace()));
        run.add("objects/core/v1/pods/" + cluster.namespace() + "/static", """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"static","annotations":{"kubernetes.io/config.mirror":"a"}},
                 "spec":{"nodeName":"first","containers":[{"name":"etcd","image":"etcd"}]}}""".getBytes(StandardCharsets.UTF_8));

        Restore.Status status = new ClusterRestorer(client, api)
                .restore(newRestore(ConflictPolicy.Skip, Map.of(cluster.namespace(), "spread"), false), run, any -> {});

        assertThat(status.failed()).isZero();
        assertThat(client.pods().inNamespace("spread").list().getItems())
                .singleElement()
                .satisfies(pod -> assertThat(pod.getSpec()
                                .getTopologySpreadConstraints()
                                .getFirst()
                                .getLabelSelector()
                                .getMatchExpressions())
                        .hasSize(1));
        assertThat(status.changes())
                .anyMatch(change -> String.valueOf(change.detail()).contains("mirror pod"));
    }

    private static void deleteNamespace(TestCluster cluster, KubernetesClient client, String name) {
        Namespace namespace = client.namespaces().withName(name).get();
        client.resource(namespace).delete();
        cluster.awaitDeleted(namespace);
    }

    /** All objects by their paths, without what a cluster sets itself. */
    private static Map<String, JsonNode> normalizedObjects(InMemoryRun run) {
        Map<String, JsonNode> all = new TreeMap<>();
        run.paths().forEach(path -> {
            ObjectNode object = ObjectJson.read(path, run.get(path));
            for (JsonNode owner : object.path("metadata").path("ownerReferences")) {
                ((ObjectNode) owner).remove("uid");
            }
            JsonNode owners = object.path("metadata").path("ownerReferences");
            ServerPopulatedFields.removeCommonFields(object);
            ServerPopulatedFields.removeResourceSpecific(
                    ObjectPath.parse(path).orElseThrow().resource(), object);
            object.remove(ServerPopulatedFields.STATUS_FIELD);
            object.withObject("/metadata").set("ownerReferences", owners);
            all.put(path, object);
        });
        return all;
    }

    @Test
    void restoresADeletedNamespace(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "lost");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("lost"));
        deleteNamespace(cluster, client, "lost");

        Restore.Status status =
                new ClusterRestorer(client, api).restore(newRestore(ConflictPolicy.Skip, null, false), run, any -> {});

        assertThat(status.failed()).as(status.toString()).isZero();
        cluster.in("lost")
                .await(Deployment.class, "web", each -> each.getStatus().getReadyReplicas() == 2);
        cluster.awaitIdle();
        assertThat(normalizedObjects(capture(client, BackupFixtures.namespaceSource("lost"))))
                .isEqualTo(normalizedObjects(run));
        assertThat(cluster.in("lost").list(Pod.class)).hasSize(2);
        assertThat(cluster.in("lost").list(ReplicaSet.class))
                .singleElement()
                .satisfies(set -> assertThat(set.getMetadata()
                                .getOwnerReferences()
                                .getFirst()
                                .getUid())
                        .isEqualTo(cluster.in("lost")
                                .get(Deployment.class, "web")
                                .getMetadata()
                                .getUid()));

        assertThat(cluster.in("lost")
                        .get(ConfigMap.class, "prices")
                        .getMetadata()
                        .getManagedFields())
                .as("the next apply of their author is in no conflict")
                .extracting(ManagedFieldsEntry::getManager)
                .doesNotContain("davit-restore")
                .isNotEmpty();

        Restore.Status again =
                new ClusterRestorer(client, api).restore(newRestore(ConflictPolicy.Fail, null, false), run, any -> {});
        assertThat(again.skipped()).as(again.toString()).isEqualTo(again.total());
    }

    @Test
    void resumesAfterAnInterruption(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "cut");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("cut"));
        deleteNamespace(cluster, client, "cut");
        ClusterRestorer clusterRestorer = new ClusterRestorer(client, api);

        assertThatThrownBy(() -> clusterRestorer.restore(newRestore(ConflictPolicy.Fail, null, false), run, status -> {
                    if (String.valueOf(status.progress()).equals("restoring deployments.apps")) {
                        throw new IllegalStateException("killed");
                    }
                }))
                .hasMessage("killed");
        assertThat(cluster.in("cut").find(Deployment.class, "web")).isEmpty();
        Restore.Status status = clusterRestorer.restore(newRestore(ConflictPolicy.Fail, null, false), run, any -> {});

        assertThat(status.failed()).as(status.toString()).isZero();
        assertThat(status.skipped()).as(status.toString()).isGreaterThan(5);
        cluster.in("cut")
                .await(Deployment.class, "web", each -> each.getStatus().getReadyReplicas() == 2);
        cluster.awaitIdle();
        assertThat(normalizedObjects(capture(client, BackupFixtures.namespaceSource("cut"))))
                .isEqualTo(normalizedObjects(run));
    }

    @Test
    void resolvesConflictsByPolicy(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "open");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("open"));
        TestCluster open = cluster.in("open");
        open.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}\ndata: {tea: \"4\", coffee: \"9\"}");
        open.delete(open.get(Secret.class, "key"));
        ClusterRestorer clusterRestorer = new ClusterRestorer(client, api);

        assertThatThrownBy(() -> clusterRestorer.restore(newRestore(ConflictPolicy.Fail, null, false), run, any -> {}))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("configmaps/open/prices")
                .hasMessageContaining("Nothing was changed");
        assertThat(open.find(Secret.class, "key")).isEmpty();

        Restore.Status tried = clusterRestorer.restore(newRestore(ConflictPolicy.Update, null, true), run, any -> {});
        assertThat(tried.changes())
                .extracting(Change::object, Change::action, Change::detail)
                .contains(
                        tuple("configmaps/open/prices", "Updated", "data.coffee (9, was nothing), data.tea (4, was 3)"),
                        tuple("secrets/open/key", "Created", null));
        assertThat(open.get(ConfigMap.class, "prices").getData()).containsEntry("tea", "4");

        Restore.Status skipped = clusterRestorer.restore(newRestore(ConflictPolicy.Skip, null, false), run, any -> {});
        assertThat(skipped.created()).as(skipped.toString()).isEqualTo(1);
        assertThat(open.get(ConfigMap.class, "prices").getData()).containsEntry("tea", "4");

        Restore.Status updated =
                clusterRestorer.restore(newRestore(ConflictPolicy.Update, null, false), run, any -> {});
        assertThat(updated.updated()).as(updated.toString()).isEqualTo(1);
        assertThat(open.get(ConfigMap.class, "prices").getData()).isEqualTo(Map.of("tea", "3"));
    }

    @Test
    void keepsLiveObjectWhenRecreateDryRunFails(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "risky");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("risky"));
        TestCluster risky = cluster.in("risky");
        risky.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}\ndata: {tea: \"4\"}");
        run.put("objects/core/v1/secrets/risky/key", ObjectJson.write(ObjectJson.parseNode("""
                        {"apiVersion":"v1","kind":"Secret","metadata":{"name":"key","namespace":"risky"},"data":{"a/b":"Yw=="}}""")));
        String before = risky.get(ConfigMap.class, "prices").getMetadata().getUid();

        Restore.Status status = new ClusterRestorer(client, api)
                .restore(newRestore(ConflictPolicy.Recreate, null, false), run, any -> {});

        assertThat(status.failed()).as(status.toString()).isEqualTo(1);
        assertThat(risky.find(Secret.class, "key")).isPresent();
        assertThat(risky.get(ConfigMap.class, "prices")).satisfies(prices -> {
            assertThat(prices.getData()).isEqualTo(Map.of("tea", "3"));
            assertThat(prices.getMetadata().getUid()).isNotEqualTo(before);
        });
    }

    @Test
    void recreatesATerminatingObjectOnceItIsDeleted(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: leaving}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: slow, namespace: leaving, finalizers: [example.com/slow]}
                """);
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("leaving"));
        var slow = client.configMaps().inNamespace("leaving").withName("slow");
        String before = slow.get().getMetadata().getUid();
        slow.delete();

        Restore.Status status = new ClusterRestorer(client, api)
                .restore(newRestore(ConflictPolicy.Fail, null, false), run, reported -> {
                    if (String.valueOf(reported.progress()).equals("restoring configmaps")) {
                        slow.patch("{\"metadata\":{\"finalizers\":null}}");
                    }
                });

        assertThat(status.created()).as(status.toString()).isEqualTo(1);
        assertThat(slow.get().getMetadata())
                .satisfies(created -> assertThat(created.getUid()).isNotEqualTo(before))
                .satisfies(created -> assertThat(created.getDeletionTimestamp()).isNull());
        slow.patch("{\"metadata\":{\"finalizers\":null}}");
    }

    @Test
    void labelFilteredRestoreDoesNotUpdateNamespace(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: chosen, labels: {team: sales}}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: prices, namespace: chosen, labels: {app: web}}
                """);
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("chosen"));
        cluster.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: chosen, labels: {team: support}}");
        Restore restore = newRestore(ConflictPolicy.Update, null, false);
        LabelSelector web = new LabelSelector(List.of(), Map.of("app", "web"));
        restore.setSpec(TestSpecs.restoreSpec(
                "nightly", null, null, null, null, web, null, null, ConflictPolicy.Update, null, null, false));

        new ClusterRestorer(client, api).restore(restore, run, any -> {});

        assertThat(client.namespaces().withName("chosen").get().getMetadata().getLabels())
                .containsEntry("team", "support");
    }

    @Test
    void restoresIntoAnotherNamespace(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "first");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("first"));

        Restore.Status status = new ClusterRestorer(client, api)
                .restore(newRestore(ConflictPolicy.Fail, Map.of("first", "second"), false), run, any -> {});

        assertThat(status.failed()).as(status.toString()).isZero();
        cluster.in("second")
                .await(Deployment.class, "web", each -> each.getStatus().getReadyReplicas() == 2);
        assertThat(client.namespaces().withName("second").get().getMetadata().getLabels())
                .containsEntry("team", "sales")
                .containsEntry("kubernetes.io/metadata.name", "second");
        assertThat(cluster.in("first").get(Deployment.class, "web").getStatus().getReadyReplicas())
                .isEqualTo(2);
    }

    @Test
    void reportsUnrestorableObjectsAndContinues(TestCluster cluster, KubernetesClient client) {
        createShop(cluster, "partly");
        InMemoryRun run = capture(client, BackupFixtures.namespaceSource("partly"));
        deleteNamespace(cluster, client, "partly");
        run.put("objects/example.org/v1/wrecks/partly/vasa", ObjectJson.write(ObjectJson.parseNode("""
                        {"apiVersion":"example.org/v1","kind":"Wreck","metadata":{"name":"vasa","namespace":"partly"}}""")));

        Restore.Status status =
                new ClusterRestorer(client, api).restore(newRestore(ConflictPolicy.Skip, null, false), run, any -> {});

        assertThat(status.failed()).isEqualTo(1);
        assertThat(status.changes())
                .first()
                .isEqualTo(new Change(
                        "wrecks.example.org/partly/vasa",
                        "Failed",
                        "the cluster has no wrecks.example.org: install its CRD or API service, then restore again",
                        null));
        assertThat(cluster.in("partly").get(ConfigMap.class, "prices").getData())
                .containsEntry("tea", "3");
    }

    @Test
    void restoresVolumeAndCommandDataWithTheirPods(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: data}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: files, namespace: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: db, namespace: data}
                spec:
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                      - {name: db, image: db, volumeMounts: [{name: files, mountPath: /files}]}
                      volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
                """);
        TestCluster data = cluster.in("data");
        data.await(Deployment.class, "db", each -> each.getStatus().getReadyReplicas() == 1);
        execInDatabasePod(client, "echo hello > /files/letter; echo 42 > /table");
        LabelSelector db = new LabelSelector(List.of(), Map.of("app", "db"));
        InMemoryRun run = capture(
                client,
                BackupFixtures.namespaceSource("data"),
                BackupFixtures.volumeSource("data", "files"),
                BackupFixtures.commandSource(TestSpecs.commandWithoutPvc(
                        "table", "data", db, List.of("cat", "/table"), List.of("tee", "/table"))));
        assertThat(new String(run.get("commands/data/table/data"), StandardCharsets.UTF_8))
                .isEqualTo("42\n");
        execInDatabasePod(client, "echo 18 > /files/PG_VERSION");
        assertThatThrownBy(() -> capture(client, BackupFixtures.volumeSource("data", "files")))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("data/files contains the files of a running database (PG_VERSION)");
        deleteNamespace(cluster, client, "data");

        Restore.Status status =
                new ClusterRestorer(client, api).restore(newRestore(ConflictPolicy.Skip, null, false), run, any -> {});

        assertThat(status.failed()).as(status.toString()).isZero();
        assertThat(execInDatabasePod(client, "cat /files/letter /table")).isEqualTo("hello\n42\n");
        assertThat(data.get(PersistentVolumeClaim.class, "files").getMetadata().getAnnotations())
                .doesNotContainKey(ServerPopulatedFields.AWAITS_FILES_ANNOTATION);
    }

    private static String execInDatabasePod(KubernetesClient client, String script) {
        Pod pod = client.pods().inNamespace("data").withLabel("app", "db").list().getItems().stream()
                .filter(each -> each.getMetadata().getDeletionTimestamp() == null)
                .findFirst()
                .orElseThrow();
        try (RunningCommand running = RunningCommand.start(
                client, ExecPods.resolveContainer(pod, null), List.of("sh", "-c", script), false)) {
            return new String(running.output().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

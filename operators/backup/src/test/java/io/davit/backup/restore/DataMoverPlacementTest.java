package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.backup.BackupFixtures;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** Restores into local volumes with WaitForFirstConsumer, on simulated nodes. */
@OperatorTest
@Timeout(180)
@Tag("slow")
class DataMoverPlacementTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private RestoreScenario scenario;
    private KubernetesClient client;
    private List<String> nodeNames;

    @BeforeEach
    void createStorageClass(TestCluster cluster, KubernetesClient client) {
        this.client = client;
        scenario = new RestoreScenario(cluster, client);
        nodeNames = client.nodes().list().getItems().stream()
                .map(node -> node.getMetadata().getName())
                .toList();
        cluster.apply("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: %s}
                provisioner: kubernetes.io/no-provisioner
                volumeBindingMode: WaitForFirstConsumer
                """.formatted(scenario.sourceNamespace));
    }

    private void createLocalVolumes(String node, int count) {
        for (int i = 0; i < count; i++) {
            client.resource("""
                    apiVersion: v1
                    kind: PersistentVolume
                    metadata: {name: %s}
                    spec:
                      storageClassName: %s
                      capacity: {storage: 1Mi}
                      accessModes: [ReadWriteOnce]
                      local: {path: /simulated}
                      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}
                    """.formatted(UUID.randomUUID(), scenario.sourceNamespace, node))
                    .create();
        }
    }

    /** Backs up replicas with two PVCs each, which must run on different nodes and prefer the first. */
    private void backUp(int replicas) {
        nodeNames.subList(0, replicas).forEach(node -> createLocalVolumes(node, 2));
        scenario.cluster.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  replicas: %d
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers: [{name: db, image: db}]
                      affinity:
                        nodeAffinity:
                          preferredDuringSchedulingIgnoredDuringExecution:
                          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}}
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]
                  volumeClaimTemplates:
                  - {metadata: {name: data}, spec: {storageClassName: %3$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
                  - {metadata: {name: logs}, spec: {storageClassName: %3$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
                """.formatted(replicas, nodeNames.getFirst(), scenario.sourceNamespace));
        awaitPodNodeNames(scenario.sourceNamespace);
        scenario.backUp(
                List.of("statefulsets.apps", "persistentvolumeclaims"),
                scenario.cluster.list(PersistentVolumeClaim.class).stream()
                        .map(claim -> BackupFixtures.volumeSource(
                                scenario.sourceNamespace, claim.getMetadata().getName()))
                        .toArray(Backup.Source[]::new));
    }

    private List<String> awaitPodNodeNames(String namespace) {
        client.apps().statefulSets().inNamespace(namespace).withName("db").waitUntilReady(1, TimeUnit.MINUTES);
        return client.pods().inNamespace(namespace).withLabel("app").list().getItems().stream()
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    private List<String> restoreAndGetPodNodes(String extraSpec) {
        Restore.Status status = scenario.restore("namespaceMapping: {SOURCE: COPY}\n" + extraSpec);
        assertThat(status.failed()).as("%s", status).isZero();
        return awaitPodNodeNames(scenario.targetNamespace);
    }

    private void setFirstNodeUnschedulable(boolean unschedulable) {
        client.nodes()
                .withName(nodeNames.getFirst())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"unschedulable\": %s}}".formatted(unschedulable));
    }

    @AfterEach
    void uncordon() {
        setFirstNodeUnschedulable(false);
    }

    @Test
    void separatesReplicasThatMustNotShareANode() {
        backUp(2);
        nodeNames.forEach(node -> createLocalVolumes(node, 4));

        assertThat(restoreAndGetPodNodes("")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void choosesANodeThatFitsAllVolumesOfThePod() {
        backUp(1);
        createLocalVolumes(nodeNames.getFirst(), 1);
        createLocalVolumes(nodeNames.getLast(), 2);

        assertThat(restoreAndGetPodNodes("")).containsExactly(nodeNames.getLast());
    }

    @Test
    @Tag("e2e")
    void followsAPatchedNodeSelector() {
        backUp(1);
        nodeNames.forEach(node -> createLocalVolumes(node, 2));

        assertThat(restoreAndGetPodNodes(
                        "patches: [{target: {kind: StatefulSet}, patch: 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: %s}}}}'}]"
                                .formatted(nodeNames.getLast())))
                .containsExactly(nodeNames.getLast());
    }

    @Test
    @Tag("e2e")
    void avoidsACordonedNode() {
        backUp(1);
        nodeNames.forEach(node -> createLocalVolumes(node, 2));
        setFirstNodeUnschedulable(true);

        assertThat(restoreAndGetPodNodes("")).hasSize(1).doesNotContain(nodeNames.getFirst());
    }

    @Test
    @Tag("e2e")
    void usesACordonedNodeForItsLocalVolume() {
        backUp(1);
        client.apps()
                .statefulSets()
                .inNamespace(scenario.sourceNamespace)
                .withName("db")
                .scale(0);
        Await.atMost(Duration.ofMinutes(1))
                .until(() -> scenario.cluster.list(Pod.class).isEmpty());
        setFirstNodeUnschedulable(true);

        assertThat(scenario.restore("objects: [volumes/SOURCE/data-db-0]\nconflictPolicies: {volumes: Recreate}")
                        .changes())
                .extracting(Restore.Change::action)
                .containsExactly("Restored");
    }
}

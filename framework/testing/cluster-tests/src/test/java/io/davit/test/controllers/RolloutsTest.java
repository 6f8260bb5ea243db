package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** How rollouts go, and what becomes of those that get stuck. With {@code davit.test.nodes=1}. */
@OperatorTest
@Tag("e2e")
class RolloutsTest {

    private static final String BROKEN_IMAGE = "nowhere.invalid/web:2";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    private static Deployment applyDeployment(TestCluster cluster, int replicas, String image) {
        return cluster.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  replicas: %d
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: "%s"}]}
                """.formatted(replicas, image));
    }

    /** How many pods each image shall have. */
    private static Map<String, Integer> replicasByImage(TestCluster cluster) {
        Map<String, Integer> sizes = new TreeMap<>();
        cluster.list(ReplicaSet.class)
                .forEach(set -> sizes.put(
                        set.getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .getFirst()
                                .getImage(),
                        set.getSpec().getReplicas()));
        return sizes;
    }

    private static List<String> scalingEvents(TestCluster cluster) {
        return cluster.list(Event.class).stream()
                .filter(event -> "ScalingReplicaSet".equals(event.getReason()))
                .map(event -> event.getMessage().replaceAll("Scaled | replica set web-\\w+", ""))
                .toList();
    }

    /** Events come a little later than what they are about. */
    private static void awaitScalingEvents(TestCluster cluster, int count) {
        Await.atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(scalingEvents(cluster)).hasSizeGreaterThanOrEqualTo(count));
    }

    private static Optional<String> progressingReason(Deployment deployment) {
        return deployment.getStatus().getConditions().stream()
                .filter(each -> each.getType().equals("Progressing"))
                .map(DeploymentCondition::getReason)
                .findFirst();
    }

    @Test
    void stalledRolloutKeepsOldPodsUntilRolledBack(TestCluster cluster) throws Exception {
        cluster.awaitReady(applyDeployment(cluster, 10, "web:1"));

        applyDeployment(cluster, 10, BROKEN_IMAGE);
        cluster.await(Deployment.class, "web", it -> it.getStatus().getUpdatedReplicas() == 5);
        cluster.awaitIdle();
        assertThat(replicasByImage(cluster)).isEqualTo(Map.of("web:1", 8, BROKEN_IMAGE, 5));
        awaitScalingEvents(cluster, 4);
        assertThat(scalingEvents(cluster))
                .containsExactlyInAnyOrder("up from 0 to 10", "up from 0 to 3", "down from 10 to 8", "up from 3 to 5");

        applyDeployment(cluster, 15, BROKEN_IMAGE);
        cluster.await(Deployment.class, "web", it -> it.getStatus().getReplicas() == 19);
        cluster.awaitIdle();
        assertThat(replicasByImage(cluster))
                .as("both have their share")
                .isEqualTo(Map.of("web:1", 12, BROKEN_IMAGE, 7));

        cluster.advance(Duration.ofSeconds(601));
        Deployment stuck = cluster.await(
                Deployment.class,
                "web",
                it -> progressingReason(it)
                        .filter("ProgressDeadlineExceeded"::equals)
                        .isPresent());
        assertThat(stuck.getStatus().getAvailableReplicas()).isEqualTo(12);

        Deployment undone = cluster.awaitReady(applyDeployment(cluster, 15, "web:1"));
        cluster.awaitIdle();
        assertThat(replicasByImage(cluster)).isEqualTo(Map.of("web:1", 15, BROKEN_IMAGE, 0));
        assertThat(undone.getMetadata().getAnnotations()).containsEntry("deployment.kubernetes.io/revision", "3");
    }

    private static StatefulSet applyStatefulSet(TestCluster cluster, int replicas, String image) {
        return cluster.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  replicas: %d
                  serviceName: db
                  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Retain}
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}, annotations: {simulated.davit.io/stop-after: 10s}}
                    spec: {containers: [{name: db, image: "%s"}]}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(replicas, image));
    }

    @Test
    void statefulSetBlocksOnUnreadyPodAndDeletesPvcsOnScaleDown(TestCluster cluster) {
        applyStatefulSet(cluster, 3, "nowhere.invalid/db");
        Pod broken = cluster.await(
                Pod.class, "db-0", it -> it.getStatus().getContainerStatuses().size() == 1);
        applyStatefulSet(cluster, 3, "db:1");
        cluster.await(
                StatefulSet.class,
                "db",
                it -> it.getStatus()
                        .getObservedGeneration()
                        .equals(it.getMetadata().getGeneration()));
        cluster.awaitIdle();
        assertThat(cluster.list(Pod.class))
                .filteredOn(pod -> pod.getMetadata().getName().startsWith("db-"))
                .as("nobody replaces the broken pod")
                .extracting(pod -> pod.getMetadata().getUid())
                .containsExactly(broken.getMetadata().getUid());

        cluster.delete(broken);
        cluster.await(StatefulSet.class, "db", it -> it.getStatus().getAvailableReplicas() == 3);

        Pod last = cluster.get(Pod.class, "db-2");
        applyStatefulSet(cluster, 2, "db:1");
        PersistentVolumeClaim claim = cluster.await(
                PersistentVolumeClaim.class,
                "data-db-2",
                it -> it.getMetadata()
                        .getOwnerReferences()
                        .getFirst()
                        .getUid()
                        .equals(last.getMetadata().getUid()));
        cluster.advance(Duration.ofSeconds(10));
        cluster.awaitDeleted(last);
        cluster.awaitDeleted(claim);
        assertThat(cluster.list(PersistentVolumeClaim.class)).hasSize(2);
    }
}

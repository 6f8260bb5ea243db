package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.resource.v1.AllocatedDeviceStatusBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** With {@code davit.test.nodes=1}. */
@OperatorTest
@Tag("e2e")
class WorkloadLifecycleTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    private static String webDeployment(String image) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  replicas: 4
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: "%s"}]}
                """.formatted(image);
    }

    private static boolean isRolledOut(Deployment web) {
        return web.getMetadata().getGeneration().equals(web.getStatus().getObservedGeneration())
                && web.getStatus().getReplicas() == 4
                && web.getStatus().getUpdatedReplicas() == 4
                && web.getStatus().getAvailableReplicas() == 4;
    }

    /** Image, size and revision of each ReplicaSet. */
    private static List<String> describeReplicaSets(TestCluster cluster) {
        return cluster.list(ReplicaSet.class).stream()
                .map(set -> "%s x %d as %s"
                        .formatted(
                                set.getSpec()
                                        .getTemplate()
                                        .getSpec()
                                        .getContainers()
                                        .getFirst()
                                        .getImage(),
                                set.getSpec().getReplicas(),
                                set.getMetadata().getAnnotations().get("deployment.kubernetes.io/revision")))
                .toList();
    }

    @Test
    void deploymentsRollOutAndKeepHealthyPods(TestCluster cluster) {
        cluster.apply(webDeployment("web:1"));
        assertThat(cluster.simulateReady(Deployment.class, "web").getStatus().getAvailableReplicas())
                .as("nobody has to pretend")
                .isEqualTo(4);

        cluster.apply(webDeployment("web:2"));
        cluster.await(Deployment.class, "web", WorkloadLifecycleTest::isRolledOut);
        assertThat(describeReplicaSets(cluster)).containsExactlyInAnyOrder("web:1 x 0 as 1", "web:2 x 4 as 2");

        cluster.apply(webDeployment("nowhere.invalid/web:3"));
        cluster.await(Deployment.class, "web", it -> it.getStatus().getUnavailableReplicas() == 2);
        assertThat(describeReplicaSets(cluster))
                .containsExactlyInAnyOrder("web:1 x 0 as 1", "web:2 x 3 as 2", "nowhere.invalid/web:3 x 2 as 3");
    }

    @Test
    void autoscalersRespectBoundsAndSelectors(TestCluster cluster) {
        String autoscaler = """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: %s, annotations: {hpa.davit.io/record: "true"}}
                spec:
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
                  minReplicas: 5
                  maxReplicas: 9
                """;
        cluster.apply(webDeployment("web:1"));
        cluster.apply(autoscaler.formatted("one"));
        cluster.await(Deployment.class, "web", it -> it.getSpec().getReplicas() == 5);
        HorizontalPodAutoscaler one = cluster.await(
                HorizontalPodAutoscaler.class, "one", it -> it.getStatus().getDesiredReplicas() == 5);
        assertThat(one.getMetadata().getAnnotations()).containsKey("hpa.davit.io/history");

        cluster.apply(autoscaler.formatted("two"));
        HorizontalPodAutoscaler two = cluster.await(
                HorizontalPodAutoscaler.class,
                "two",
                it -> it.getStatus().getConditions().size() == 2);
        assertThat(two.getStatus().getConditions().getLast().getReason()).isEqualTo("AmbiguousSelector");
    }

    @Test
    void reportsJobSuccessAndBackoffLimitExceeded(TestCluster cluster) {
        String job = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s}
                spec:
                  backoffLimit: 0
                  template:
                    spec: {restartPolicy: Never, containers: [{name: main, image: job, command: [sh, -c, "exit %d"]}]}
                """;
        cluster.apply(job.formatted("good", 0));
        cluster.apply(job.formatted("bad", 1));

        cluster.await(Job.class, "good", it -> it.getStatus().getSucceeded() == 1);
        Job bad = cluster.await(
                Job.class, "bad", it -> it.getStatus().getConditions().size() == 2);
        assertThat(bad.getStatus().getConditions().getLast().getReason()).isEqualTo("BackoffLimitExceeded");
    }

    @Test
    void provisionsVolumesForStatefulSet(TestCluster cluster) {
        cluster.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  replicas: 2
                  serviceName: db
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec: {containers: [{name: db, image: db}]}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);

        cluster.await(StatefulSet.class, "db", it -> it.getStatus().getAvailableReplicas() == 2);
    }

    @Test
    void podsWaitForDevicesInUse(TestCluster cluster) {
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: gpu}
                spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
                """);
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: gpus}
                spec:
                  driver: gpu.example.com
                  nodeName: node1
                  pool: {name: node1, generation: 1, resourceSliceCount: 1}
                  devices: [{name: gpu-0}]
                """);
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaimTemplate
                metadata: {name: one-gpu}
                spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}
                """);
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  resourceClaims: [{name: gpu, resourceClaimTemplateName: one-gpu}]
                  containers: [{name: c, image: i, resources: {claims: [{name: gpu}]}}]
                """;
        cluster.apply(pod.formatted("first"));
        cluster.await(Pod.class, "first", it -> "Running".equals(it.getStatus().getPhase()));
        cluster.apply(pod.formatted("second"));
        Pod waiting = cluster.await(
                Pod.class, "second", it -> !it.getStatus().getConditions().isEmpty());
        assertThat(waiting.getStatus().getConditions().getFirst().getMessage())
                .startsWith("0/1 nodes are available: 1 cannot allocate all claims.");

        cluster.delete(cluster.get(Pod.class, "first"));
        cluster.await(Pod.class, "second", it -> "Running".equals(it.getStatus().getPhase()));
        assertThat(cluster.list(ResourceClaim.class))
                .filteredOn(claim -> !claim.getMetadata().getOwnerReferences().isEmpty())
                .singleElement()
                .satisfies(
                        claim -> assertThat(claim.getStatus().getReservedFor()).hasSize(1));
    }

    @Test
    void podsWaitUntilTheirDevicesArePrepared(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: disk}
                spec: {selectors: [{cel: {expression: "device.driver == 'disk.example.com'"}}]}
                """);
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: disks}
                spec:
                  driver: disk.example.com
                  allNodes: true
                  pool: {name: shelf, generation: 1, resourceSliceCount: 1}
                  devices: [{name: far, bindsToNode: true, bindingConditions: [attached], bindingFailureConditions: [lost]}]
                """);
        cluster.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: far}
                spec: {devices: {requests: [{name: disk, exactly: {deviceClassName: disk}}]}}
                """);
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: reader}
                spec:
                  resourceClaims: [{name: disk, resourceClaimName: far}]
                  containers: [{name: c, image: i, resources: {claims: [{name: disk}]}}]
                """);
        cluster.await(Pod.class, "reader", it -> "node1".equals(it.getStatus().getNominatedNodeName()));
        ResourceClaim claim = cluster.get(ResourceClaim.class, "far");
        assertThat(claim.getStatus().getAllocation().getNodeSelector().toString())
                .contains("node1");
        assertThat(cluster.get(Pod.class, "reader").getSpec().getNodeName()).isNull();

        claim.getStatus()
                .setDevices(List.of(new AllocatedDeviceStatusBuilder()
                        .withDriver("disk.example.com")
                        .withPool("shelf")
                        .withDevice("far")
                        .withConditions(new Condition("2026-01-01T00:00:00Z", "", null, "Attached", "True", "attached"))
                        .build()));
        client.resource(claim).updateStatus();
        cluster.await(Pod.class, "reader", it -> "Running".equals(it.getStatus().getPhase()));
    }

    @Test
    void highPriorityPodsPreemptOthers(TestCluster cluster) {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec: {priorityClassName: %s, containers: [{name: c, image: i, resources: {requests: {cpu: %s}}}]}
                """;
        cluster.apply("""
                apiVersion: scheduling.k8s.io/v1
                kind: PriorityClass
                metadata: {name: important}
                value: 1000
                """);
        cluster.apply(pod.formatted("small", "\"\"", 4));
        cluster.apply(pod.formatted("large", "\"\"", 20));
        cluster.await(Pod.class, "large", it -> "Running".equals(it.getStatus().getPhase()));

        cluster.apply(pod.formatted("urgent", "important", 20));

        cluster.await(Pod.class, "urgent", it -> "Running".equals(it.getStatus().getPhase()));
        assertThat(cluster.list(Pod.class).stream().map(it -> it.getMetadata().getName()))
                .contains("small", "urgent")
                .doesNotContain("large");
        deletePods(cluster, "small", "urgent");
    }

    /** Others of these tests need room on the same node. */
    private static void deletePods(TestCluster cluster, String... pods) {
        for (String name : pods) {
            Pod pod = cluster.get(Pod.class, name);
            cluster.delete(pod);
            cluster.awaitDeleted(pod);
        }
    }

    @Test
    void foregroundDeletionRemovesPodsAndEphemeralVolumes(TestCluster cluster, KubernetesClient client) {
        Pod pod = cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: sorter}
                spec:
                  containers: [{name: c, image: i}]
                  volumes:
                  - name: scratch
                    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
                """);
        cluster.await(Pod.class, "sorter", it -> "Running".equals(it.getStatus().getPhase()));

        client.resource(pod)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();

        cluster.awaitDeleted(pod);
        assertThat(cluster.find(PersistentVolumeClaim.class, "sorter-scratch")).isEmpty();
    }

    @Test
    void podsOfAnUnresponsiveNodeStayTerminating(TestCluster cluster, KubernetesClient client) {
        Pod pod = cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: cut-off}
                spec: {containers: [{name: c, image: i}]}
                """);
        cluster.await(
                Pod.class, "cut-off", it -> "Running".equals(it.getStatus().getPhase()));
        injectFault(client, "kubelet");
        try {
            cluster.awaitIdle();
            cluster.delete(pod);
            cluster.awaitIdle();
            assertThat(cluster.get(Pod.class, "cut-off").getMetadata().getDeletionTimestamp())
                    .isNotNull();
        } finally {
            injectFault(client, "none");
        }
        cluster.awaitIdle();
        cluster.advance(Duration.ofSeconds(5));
        cluster.awaitDeleted(pod);
    }

    private static void injectFault(KubernetesClient client, String fault) {
        client.nodes()
                .withName("node1")
                .edit(node -> node.edit()
                        .editMetadata()
                        .addToAnnotations("simulated.davit.io/trouble", fault)
                        .endMetadata()
                        .build());
    }

    @Test
    void memoryPressureEvictsTheLargestConsumer(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: hungry, annotations: {simulated.davit.io/memory: 100Gi}}
                spec: {containers: [{name: c, image: i, resources: {requests: {memory: 1Gi}}}]}
                """);
        cluster.await(Pod.class, "hungry", it -> "Running".equals(it.getStatus().getPhase()));
        injectFault(client, "memory");
        try {
            cluster.awaitIdle();
            cluster.advance(Duration.ofSeconds(10));
            Pod evicted = cluster.await(
                    Pod.class, "hungry", it -> "Failed".equals(it.getStatus().getPhase()));
            assertThat(evicted.getStatus().getReason()).isEqualTo("Evicted");
            assertThat(evicted.getStatus().getMessage())
                    .isEqualTo("The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. "
                            + "Container c was using 100Gi, request is 1Gi, has larger consumption of memory. ");
            assertThat(evicted.getStatus().getConditions())
                    .filteredOn(each -> each.getType().equals("DisruptionTarget"))
                    .singleElement()
                    .satisfies(each -> assertThat(each.getReason()).isEqualTo("TerminationByKubelet"));
        } finally {
            injectFault(client, "none");
            cluster.awaitIdle();
        }
    }

    @Test
    void kubeletPreemptsPodForCriticalPod(TestCluster cluster) {
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: filler}
                spec: {nodeName: node1, containers: [{name: c, image: i, resources: {requests: {cpu: 31}}}]}
                """);
        cluster.await(Pod.class, "filler", it -> "Running".equals(it.getStatus().getPhase()));
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: critical}
                spec:
                  nodeName: node1
                  priorityClassName: system-node-critical
                  containers: [{name: c, image: i, resources: {requests: {cpu: 2}}}]
                """);

        cluster.await(
                Pod.class, "critical", it -> "Running".equals(it.getStatus().getPhase()));
        assertThat(cluster.get(Pod.class, "filler").getStatus().getReason()).isEqualTo("Preempting");
        deletePods(cluster, "critical");
    }

    @Test
    void kubeletRejectsPodExceedingNodeCapacity(TestCluster cluster) {
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: huge}
                spec: {nodeName: node1, containers: [{name: c, image: i, resources: {requests: {cpu: 33}}}]}
                """);

        Pod huge = cluster.await(
                Pod.class, "huge", it -> "Failed".equals(it.getStatus().getPhase()));
        assertThat(huge.getStatus().getReason()).isEqualTo("OutOfcpu");
        assertThat(huge.getStatus().getMessage())
                .startsWith("Pod was rejected: Node didn't have enough resource: cpu, requested: 33000, used: ");
    }
}

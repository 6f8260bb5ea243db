package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** What takes minutes in a cluster takes none in a test. With {@code davit.test.nodes=1}. */
@OperatorTest
@Tag("e2e")
class ClockAdvanceTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    private static void awaitEvent(TestCluster cluster, String reason) {
        Await.atMost(MINUTE)
                .untilAsserted(() -> assertThat(cluster.list(Event.class))
                        .extracting(Event::getReason)
                        .contains(reason));
    }

    /** Moves to the first seconds of the next minute. */
    private static void advanceToNextMinute(TestCluster cluster, String lastTime) {
        cluster.advance(Duration.ofSeconds(61 - Instant.parse(lastTime).getEpochSecond() % 60));
    }

    @Test
    void startsMissedCronJobRunAfterActiveJobWithForbidPolicy(TestCluster cluster) throws Exception {
        CronJob tick = cluster.apply("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: tick}
                spec:
                  schedule: "* * * * *"
                  concurrencyPolicy: Forbid
                  jobTemplate:
                    spec:
                      template:
                        metadata: {annotations: {simulated.davit.io/run-for: 90s}}
                        spec: {restartPolicy: Never, containers: [{name: main, image: job}]}
                """);
        advanceToNextMinute(cluster, tick.getMetadata().getCreationTimestamp());
        String first = cluster.await(
                        CronJob.class, "tick", it -> it.getStatus().getActive().size() == 1)
                .getStatus()
                .getActive()
                .getFirst()
                .getName();
        cluster.await(Job.class, first, it -> it.getStatus().getReady() == 1);

        cluster.advance(MINUTE);
        awaitEvent(cluster, "JobAlreadyActive");
        assertThat(cluster.list(Job.class)).hasSize(1);

        cluster.advance(Duration.ofSeconds(35));
        String next = "tick-" + (Long.parseLong(first.substring("tick-".length())) + 1);
        cluster.await(Job.class, next);
        assertThat(cluster.get(Job.class, first).getStatus().getSucceeded()).isEqualTo(1);
        cluster.delete(tick);
    }

    @Test
    void deletesFinishedJobAfterTtl(TestCluster cluster) {
        Job job = cluster.apply("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: short}
                spec:
                  ttlSecondsAfterFinished: 3600
                  template:
                    spec: {restartPolicy: Never, containers: [{name: main, image: job}]}
                """);
        cluster.advance(Duration.ofSeconds(2));
        cluster.await(Job.class, "short", it -> it.getStatus().getCompletionTime() != null);

        cluster.advance(Duration.ofMinutes(59));
        cluster.awaitIdle();
        assertThat(cluster.find(Job.class, "short")).isPresent();

        cluster.advance(MINUTE);
        cluster.awaitDeleted(job);
    }

    private static String workloadYaml(String kind, String name) {
        return """
                apiVersion: apps/v1
                kind: %s
                metadata: {name: %s}
                spec:
                  replicas: 1
                  selector: {matchLabels: {app: %s}}
                  template:
                    metadata: {labels: {app: %s}}
                    spec:
                      nodeSelector: {kubernetes.io/hostname: silent}
                      containers: [{name: main, image: web}]
                """.formatted(kind, name, name, name);
    }

    private static boolean isReady(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(each ->
                        each.getType().equals("Ready") && each.getStatus().equals("True"));
    }

    private static Pod podOf(TestCluster cluster, String app) {
        return cluster.list(Pod.class).stream()
                .filter(pod -> app.equals(pod.getMetadata().getLabels().get("app")))
                .findFirst()
                .orElseThrow();
    }

    /** A node whose agent says that it is well, and never comes back. */
    private static void registerNode(TestCluster cluster, KubernetesClient client) {
        cluster.apply("""
                apiVersion: v1
                kind: Node
                metadata: {name: silent, labels: {kubernetes.io/hostname: silent}}
                """);
        client.nodes().withName("silent").subresource("status").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
                        {"status": {"capacity": {"cpu": "4", "memory": "8Gi", "pods": "10"},
                         "allocatable": {"cpu": "4", "memory": "8Gi", "pods": "10"},
                         "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady"}]}}""");
        cluster.await(Node.class, "silent", it -> it.getSpec().getTaints().isEmpty());
    }

    /** As the node's agent would. */
    private static Pod markPodRunning(TestCluster cluster, KubernetesClient client, String app) {
        String name = podOf(cluster, app).getMetadata().getName();
        cluster.await(Pod.class, name, it -> it.getSpec().getNodeName().equals("silent"));
        client.pods()
                .inNamespace(cluster.namespace())
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
                        {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}""");
        return cluster.get(Pod.class, name);
    }

    @Test
    void evictsPodsOfUnresponsiveNode(TestCluster cluster, KubernetesClient client) {
        registerNode(cluster, client);
        cluster.apply(workloadYaml("Deployment", "web"));
        cluster.apply(workloadYaml("StatefulSet", "db"));
        cluster.await(Pod.class, "db-0");
        cluster.await(Deployment.class, "web", it -> it.getStatus().getReplicas() == 1);
        Pod web = markPodRunning(cluster, client, "web");
        Pod db = markPodRunning(cluster, client, "db");
        cluster.await(StatefulSet.class, "db", it -> it.getStatus().getAvailableReplicas() == 1);

        cluster.advance(Duration.ofSeconds(50));
        Node silent = cluster.await(
                Node.class, "silent", it -> it.getSpec().getTaints().size() == 2);
        assertThat(silent.getSpec().getTaints())
                .allSatisfy(taint -> assertThat(taint.getKey()).isEqualTo("node.kubernetes.io/unreachable"))
                .extracting(Taint::getEffect)
                .containsExactlyInAnyOrder("NoSchedule", "NoExecute");
        assertThat(silent.getStatus().getConditions())
                .extracting(NodeCondition::getStatus)
                .containsOnly("Unknown");
        cluster.await(Pod.class, "db-0", it -> !isReady(it));

        cluster.advance(Duration.ofMinutes(5));
        for (Pod lost : List.of(web, db)) {
            cluster.await(
                    Pod.class,
                    lost.getMetadata().getName(),
                    it -> it.getMetadata().getDeletionTimestamp() != null);
        }
        cluster.await(Deployment.class, "web", it -> it.getStatus().getTerminatingReplicas() == 1);
        assertThat(cluster.list(Pod.class))
                .as("the Deployment has another, the StatefulSet waits for the name")
                .filteredOn(pod -> Objects.isNull(pod.getMetadata().getDeletionTimestamp())
                        && pod.getMetadata().getLabels().containsKey("app"))
                .singleElement()
                .satisfies(pod -> assertThat(pod.getMetadata().getLabels()).containsEntry("app", "web"));
        assertThat(cluster.list(Node.class))
                .as("those that report are well")
                .filteredOn(node -> !node.getMetadata().getName().equals("silent"))
                .allSatisfy(node -> assertThat(node.getSpec().getTaints()).isEmpty());

        Taint off = new Taint("NoExecute", "node.kubernetes.io/out-of-service", null, "nodeshutdown");
        client.nodes().withName("silent").edit(node -> {
            node.getSpec().getTaints().add(off);
            return node;
        });
        cluster.awaitDeleted(web);
        cluster.await(
                Pod.class,
                "db-0",
                it -> !it.getMetadata().getUid().equals(db.getMetadata().getUid()));
    }
}

package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Controllers that are killed between any two writes go on where they were when they start again.
 *
 * <p>{@code -Ddavit.kills=200} kills them more often; {@code -Ddavit.seed=…} at the same writes again.
 */
@ExtendWith(DavitExtension.class)
@Tag("e2e")
class KilledControllersTest {

    private static final int KILL_COUNT = Integer.getInteger("davit.kills", 5);
    private static final long SEED = Long.getLong("davit.seed", System.nanoTime());
    private static final String NAMESPACE = "default";
    private static final int POD_COUNT = 6;

    private static final Set<String> KILLED_CONTROLLERS =
            Set.of("deployment-controller", "replicaset-controller", "statefulset-controller", "job-controller");

    private static final String MANIFESTS = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 6
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: main, image: "web:1"}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: 6
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: main, image: db}]}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: job}
            spec:
              completions: 6
              parallelism: 2
              template:
                metadata: {labels: {app: job}, annotations: {simulated.davit.io/run-for: 100ms}}
                spec: {restartPolicy: Never, containers: [{name: main, image: job}]}
            """;

    private static List<Controller> crashableControllers(WriteBudget writeBudget) {
        List<Controller> all = new ArrayList<>();
        ControlPlane.workloads().stream()
                .filter(each -> KILLED_CONTROLLERS.contains(each.name()))
                .map(writeBudget::wrap)
                .forEach(all::add);
        all.add(writeBudget.wrap(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME)));
        return all;
    }

    /** These live on. */
    private static List<Controller> nodeControllers() {
        return Stream.concat(
                        Stream.of(KubeletController.withImpersonation(
                                KubeletController.defaultNodes(1), new SimulatedRuntime())),
                        ControlPlane.workloads().stream()
                                .filter(each -> each.name().equals("node-lifecycle-controller")))
                .toList();
    }

    private static boolean areWorkloadsComplete(KubernetesClient client) {
        Deployment web = client.apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName("web")
                .get();
        DeploymentStatus rollout = Objects.requireNonNullElseGet(web.getStatus(), DeploymentStatus::new);
        StatefulSetStatus db = client.apps()
                .statefulSets()
                .inNamespace(NAMESPACE)
                .withName("db")
                .get()
                .getStatus();
        return web.getMetadata().getGeneration().equals(rollout.getObservedGeneration())
                && countEquals(POD_COUNT, rollout.getUpdatedReplicas())
                && countEquals(POD_COUNT, rollout.getReplicas())
                && countEquals(POD_COUNT, rollout.getAvailableReplicas())
                && db != null
                && countEquals(POD_COUNT, db.getAvailableReplicas())
                && jobStatus(client).getCompletionTime() != null;
    }

    private static boolean countEquals(int desired, Integer number) {
        return number != null && number == desired;
    }

    private static JobStatus jobStatus(KubernetesClient client) {
        return client.batch()
                .v1()
                .jobs()
                .inNamespace(NAMESPACE)
                .withName("job")
                .get()
                .getStatus();
    }

    @Test
    void createsNoDuplicatePodsAcrossControllerCrashes(RunningDavit davit, KubernetesClient client) throws Exception {
        Random random = new Random(SEED);
        try (ControlPlane nodes = ControlPlane.start(davit.config("admin"), nodeControllers());
                WorkloadHistory workloadHistory = WorkloadHistory.startRecording(client, NAMESPACE)) {
            assertThat(nodes.running()).hasSize(2);
            List<HasMetadata> objects = client.load(
                            new ByteArrayInputStream(MANIFESTS.getBytes(StandardCharsets.UTF_8)))
                    .items();
            objects.forEach(
                    object -> client.resource(object).inNamespace(NAMESPACE).create());
            for (int kill = 0; kill < KILL_COUNT; kill++) {
                runUntilKilled(davit, client, new WriteBudget(1 + random.nextInt(25)));
                if (kill == KILL_COUNT / 2) {
                    client.apps()
                            .deployments()
                            .inNamespace(NAMESPACE)
                            .withName("web")
                            .edit(web -> {
                                web.getSpec()
                                        .getTemplate()
                                        .getSpec()
                                        .getContainers()
                                        .getFirst()
                                        .setImage("web:2");
                                return web;
                            });
                }
            }
            runUntilKilled(davit, client, new WriteBudget(Integer.MAX_VALUE));

            workloadHistory.awaitSynced();
            assertThat(workloadHistory.createdPodCount("job"))
                    .as("pods of the Job, seed " + SEED)
                    .isEqualTo(POD_COUNT);
            assertThat(jobStatus(client).getSucceeded()).as("seed " + SEED).isEqualTo(POD_COUNT);
            assertThat(workloadHistory.createdPodCount("db"))
                    .as("pods of the StatefulSet, seed " + SEED)
                    .isEqualTo(POD_COUNT);
            workloadHistory.replay(now -> assertThat(now.replicaSetsWithSurplusPods("web"))
                    .as("pods that no ReplicaSet asked for, seed %d, revision %d", SEED, now.revision())
                    .isEmpty());
        }
    }

    /** Until the end of this life, or until there is nothing more to do. */
    private static void runUntilKilled(RunningDavit davit, KubernetesClient client, WriteBudget writeBudget)
            throws InterruptedException {
        try (ControlPlane controlPlane = ControlPlane.start(davit.config("admin"), crashableControllers(writeBudget))) {
            assertThat(controlPlane.running()).isNotEmpty();
            Await.atMost(Duration.ofMinutes(1))
                    .alias("the controllers finish or are killed, seed " + SEED)
                    .until(() -> writeBudget.isExhausted() || areWorkloadsComplete(client));
        }
    }
}

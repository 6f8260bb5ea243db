package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * What a rollout and a budget promise holds at every revision of the store. With {@code davit.test.nodes=1}.
 *
 * <p>{@code -Ddavit.bounds=120} takes all pairs of surge and unavailable, and half as many drains.
 *
 * <p>{@code -Ddavit.seed=…} repeats a choice.
 */
@OperatorTest
@Tag("slow")
class RolloutBoundsTest {

    private static final int REPLICAS = 10;
    private static final int CONCURRENCY = 2;
    private static final int CASE_COUNT = Integer.getInteger("davit.bounds", CONCURRENCY);
    private static final long SEED = Long.getLong("davit.seed", System.nanoTime());

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    private record RollingUpdateBounds(int surge, int unavailable) {

        String name() {
            return "web-%d-%d".formatted(surge, unavailable);
        }

        String deploymentYaml(String image) {
            return """
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: %1$s}
                    spec:
                      replicas: %2$d
                      strategy: {rollingUpdate: {maxSurge: %3$d, maxUnavailable: %4$d}}
                      selector: {matchLabels: {app: %1$s}}
                      template:
                        metadata: {labels: {app: %1$s}}
                        spec: {containers: [{name: web, image: "%5$s"}]}
                    """.formatted(name(), REPLICAS, surge, unavailable, image);
        }
    }

    private static List<RollingUpdateBounds> sampleBounds() {
        List<RollingUpdateBounds> pairs = new ArrayList<>();
        IntStream.rangeClosed(0, REPLICAS)
                .forEach(surge -> IntStream.rangeClosed(0, REPLICAS)
                        .filter(unavailable -> surge + unavailable > 0)
                        .forEach(unavailable -> pairs.add(new RollingUpdateBounds(surge, unavailable))));
        Collections.shuffle(pairs, new Random(SEED));
        return pairs.subList(0, Math.min(CASE_COUNT, pairs.size()));
    }

    @Test
    void rolloutRespectsMaxSurgeAndMaxUnavailable(TestCluster cluster, KubernetesClient client) throws Exception {
        List<RollingUpdateBounds> pairs = sampleBounds();
        for (int i = 0; i < pairs.size(); i += CONCURRENCY) {
            List<RollingUpdateBounds> batch = pairs.subList(i, Math.min(pairs.size(), i + CONCURRENCY));
            List<Deployment> all = batch.stream()
                    .map(each -> cluster.<Deployment>apply(each.deploymentYaml("web:1")))
                    .toList();
            all.forEach(cluster::awaitReady);
            try (WorkloadHistory workloadHistory = WorkloadHistory.startRecording(client, cluster.namespace())) {
                batch.forEach(each -> cluster.apply(each.deploymentYaml("web:2")));
                batch.forEach(each -> cluster.await(
                        Deployment.class,
                        each.name(),
                        it -> it.getStatus().getUpdatedReplicas() == REPLICAS
                                && it.getStatus().getReplicas() == REPLICAS
                                && it.getStatus().getAvailableReplicas() == REPLICAS));
                workloadHistory.awaitSynced();
                batch.forEach(each -> assertWithinBounds(workloadHistory, each));
            }
            all.forEach(cluster::delete);
        }
    }

    private static void assertWithinBounds(WorkloadHistory workloadHistory, RollingUpdateBounds bounds) {
        workloadHistory.replay(now -> {
            String state = "%s with seed %d at revision %d".formatted(bounds, SEED, now.revision());
            int desired = now.list(ReplicaSet.class, bounds.name()).stream()
                    .mapToInt(set -> set.getSpec().getReplicas())
                    .sum();
            assertThat(desired).as(state).isLessThanOrEqualTo(REPLICAS + bounds.surge());
            assertThat(now.availablePodCount(bounds.name()))
                    .as(state)
                    .isGreaterThanOrEqualTo(REPLICAS - bounds.unavailable());
        });
    }

    private record DrainScenario(int pods, int minAvailable) {

        String name() {
            return "drained-%d-%d".formatted(pods, minAvailable);
        }

        String manifests() {
            return """
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: %1$s}
                    spec:
                      replicas: %2$d
                      selector: {matchLabels: {app: %1$s}}
                      template:
                        metadata: {labels: {app: %1$s}}
                        spec: {containers: [{name: web, image: web}]}
                    ---
                    apiVersion: policy/v1
                    kind: PodDisruptionBudget
                    metadata: {name: %1$s}
                    spec: {minAvailable: %3$d, selector: {matchLabels: {app: %1$s}}}
                    """.formatted(name(), pods, minAvailable);
        }
    }

    @Test
    void drainRespectsDisruptionBudgets(TestCluster cluster, KubernetesClient client) throws Exception {
        Random random = new Random(SEED);
        for (int i = 0; i < CASE_COUNT / 2; i++) {
            int pods = 2 + random.nextInt(7);
            DrainScenario drain = new DrainScenario(pods, random.nextInt(pods));
            cluster.awaitReady(cluster.<Deployment>apply(drain.manifests()));
            cluster.await(
                    PodDisruptionBudget.class,
                    drain.name(),
                    it -> it.getStatus().getDisruptionsAllowed() == drain.pods() - drain.minAvailable());
            try (WorkloadHistory workloadHistory = WorkloadHistory.startRecording(client, cluster.namespace())) {
                List<Pod> old = client.pods()
                        .inNamespace(cluster.namespace())
                        .withLabel("app", drain.name())
                        .list()
                        .getItems();
                old.parallelStream().forEach(pod -> evict(client, pod));
                old.forEach(cluster::awaitDeleted);
                workloadHistory.awaitSynced();
                workloadHistory.replay(now -> assertThat(now.availablePodCount(drain.name()))
                        .as("%s with seed %d at revision %d", drain, SEED, now.revision())
                        .isGreaterThanOrEqualTo(drain.minAvailable()));
            }
            cluster.delete(cluster.get(Deployment.class, drain.name()));
        }
    }

    /** Asks again as long as a budget refuses, as {@code kubectl drain} does. */
    private static void evict(KubernetesClient client, Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        var eviction = new EvictionBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .build();
        Await.atMost(Duration.ofMinutes(1))
                .alias("the eviction of " + name)
                .until(() -> client.pods().inNamespace(namespace).withName(name).evict(eviction));
    }
}

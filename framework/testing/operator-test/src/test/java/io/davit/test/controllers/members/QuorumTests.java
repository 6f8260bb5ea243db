package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.Resources;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

/** Runs all operators of {@link Quorum}s in one application, and gives each test an empty namespace. */
@OperatorTest
@Tag("slow")
@ContextConfiguration(classes = QuorumTests.Application.class)
abstract class QuorumTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({
        QuorumOperators.Database.class,
        QuorumOperators.OfStatefulSet.class,
        QuorumOperators.OfPods.class,
        QuorumOperators.OfWorkloads.class,
        QuorumOperators.Stepwise.class,
        QuorumOperators.Draining.class,
        QuorumOperators.Autoscaled.class,
        CombinedOperators.Script.class,
        CombinedOperators.Compacted.class,
        CombinedOperators.BackedUp.class,
        CombinedOperators.Deployed.class,
        CombinedOperators.Tiers.class,
        CombinedOperators.Failover.class,
        CombinedOperators.Configured.class,
        CombinedOperators.Guessing.class,
        CombinedOperators.SinglePod.class,
        ProblemCausesTest.Plain.class,
        ProblemCausesTest.Joining.class
    })
    static class Application {}

    static final String BAD_IMAGE = "registry.invalid/db:2";

    KubernetesClient client;
    TestCluster cluster;

    @BeforeEach
    void connect(TestCluster testCluster, KubernetesClient administrator) {
        client = administrator;
        cluster = testCluster;
    }

    @AfterEach
    void deleteResources() {
        for (Class<? extends HasMetadata> kind : List.of(
                Quorum.class,
                Deployment.class,
                ReplicaSet.class,
                StatefulSet.class,
                Pod.class,
                PersistentVolumeClaim.class)) {
            List<? extends HasMetadata> objects = cluster.list(kind);
            objects.forEach(object -> client.resource(object).delete());
            objects.forEach(cluster::awaitDeleted);
        }
    }

    Quorum apply(String operator, int replicas, String image) {
        return cluster.apply(Quorum.of(operator, "a", replicas, image));
    }

    void request(String annotation, String member) {
        client.resource(cluster.get(Quorum.class, "a"))
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}".formatted(annotation, member));
    }

    List<String> images() {
        return cluster.list(Pod.class).stream()
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .toList();
    }

    List<String> uids(Class<? extends HasMetadata> kind) {
        return cluster.list(kind).stream()
                .map(each -> each.getMetadata().getUid())
                .toList();
    }

    void awaitMessage(Quorum quorum, String part) {
        Await.atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(readyMessage(quorum)).contains(part));
    }

    /** Returns an empty string until the operator has seen the resource's generation. */
    String readyMessage(Quorum quorum) {
        GenericKubernetesResource stored = client.genericKubernetesResources(
                        ResourceDefinitionContext.fromResourceType(Quorum.class))
                .withName(Resources.name(quorum))
                .require();
        List<Map<String, Object>> conditions =
                Objects.requireNonNullElse(stored.get("status", "conditions"), List.of());
        return conditions.stream()
                .filter(each -> "Ready".equals(each.get("type"))
                        && String.valueOf(stored.getMetadata().getGeneration())
                                .equals(String.valueOf(each.get("observedGeneration"))))
                .map(each -> String.valueOf(each.get("message")))
                .findFirst()
                .orElse("");
    }

    void awaitWarning(String reason, String part) {
        String uid = cluster.get(Quorum.class, "a").getMetadata().getUid();
        awaitUntil(() -> cluster.list(Event.class).stream()
                .filter(event -> uid.equals(event.getInvolvedObject().getUid())
                        && event.getType().equals("Warning"))
                .anyMatch(event ->
                        event.getReason().equals(reason) && event.getMessage().contains(part)));
    }

    static void awaitUntil(BooleanSupplier condition) {
        Await.atMost(Duration.ofSeconds(30)).until(condition::getAsBoolean);
    }
}

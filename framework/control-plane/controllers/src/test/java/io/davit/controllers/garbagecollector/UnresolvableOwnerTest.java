package io.davit.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.ControlPlane;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** As in Kubernetes, an object with an owner reference that cannot be resolved is never collected. */
@ExtendWith(DavitExtension.class)
class UnresolvableOwnerTest {

    private static KubernetesClient client;
    private static ControlPlane controllers;

    @BeforeAll
    static void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(
                davit.config("admin"),
                ControlPlane.controllers().stream()
                        .filter(each -> each instanceof GarbageCollector)
                        .toList());
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private static HasMetadata create(String yaml, OwnerReference... owners) {
        HasMetadata object = client.getKubernetesSerialization().unmarshal(yaml);
        object.getMetadata().setOwnerReferences(List.of(owners));
        return client.resource(object).create();
    }

    private static HasMetadata createConfigMap(String name, OwnerReference... owners) {
        return create(
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: default, name: %s}".formatted(name), owners);
    }

    private static HasMetadata createNamespace(String name, OwnerReference... owners) {
        return create("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(name), owners);
    }

    private static OwnerReference ownerReference(String apiVersion, HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(apiVersion)
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .build();
    }

    /** Returns when the owner and a valid dependent are gone, and the collector has nothing left to do. */
    private static void deleteOwnerAndAwaitIdle(HasMetadata owner, DeletionPropagation policy, HasMetadata valid) {
        client.resource(owner).withPropagationPolicy(policy).delete();
        client.resource(owner).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
        client.resource(valid).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!controllers.isIdle()) {
            assertThat(System.nanoTime() - deadline).isNegative();
            Thread.yield();
        }
    }

    private static void assertUnchanged(HasMetadata object) {
        assertThat(client.resource(object).get()).isEqualTo(object);
    }

    @ParameterizedTest
    @EnumSource(names = {"BACKGROUND", "FOREGROUND"})
    void keepsClusterScopedDependentOfNamespacedOwner(DeletionPropagation policy) {
        String name = policy.name().toLowerCase(Locale.ROOT);
        HasMetadata owner = createConfigMap(name);
        OwnerReference missing = new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Node")
                .withName("missing")
                .withUid("missing")
                .build();
        HasMetadata dependent = createNamespace(name, ownerReference("v1", owner));
        HasMetadata ofTwo = createNamespace(name + "-of-two", ownerReference("v1", owner), missing);

        deleteOwnerAndAwaitIdle(owner, policy, createConfigMap(name + "-valid", ownerReference("v1", owner)));

        assertUnchanged(dependent);
        assertUnchanged(ofTwo);
    }

    /** Events are not watched, so they stand in for an owner whose informer is reconnecting. */
    @Test
    void deletesDependentOfUnwatchedOwner() {
        HasMetadata owner = create("""
                apiVersion: v1
                kind: Event
                metadata: {namespace: default, name: unwatched}
                involvedObject: {namespace: default, kind: Pod, name: web}
                """);
        HasMetadata other = createConfigMap("other-owner");
        HasMetadata dependent =
                createConfigMap("of-unwatched", ownerReference("events.k8s.io/v1", owner), ownerReference("v1", other));
        // The collector has found the Event to exist once it has removed the other reference.
        deleteOwnerAndAwaitIdle(
                other, DeletionPropagation.BACKGROUND, createConfigMap("of-other", ownerReference("v1", other)));
        client.resource(dependent)
                .waitUntilCondition(
                        each -> each.getMetadata().getOwnerReferences().size() == 1, 30, TimeUnit.SECONDS);

        deleteOwnerAndAwaitIdle(owner, DeletionPropagation.BACKGROUND, dependent);

        assertThat(client.resource(dependent).get()).isNull();
    }

    @Test
    void resolvesOwnersOnlyInServedApiVersions() {
        HasMetadata owner = create("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {namespace: default, name: web}
                spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
                """);
        HasMetadata removedVersion = createConfigMap("removed-version", ownerReference("autoscaling/v2beta1", owner));
        HasMetadata unknownGroup = createConfigMap("unknown-group", ownerReference("example.com/v1", owner));

        deleteOwnerAndAwaitIdle(
                owner,
                DeletionPropagation.BACKGROUND,
                createConfigMap("older-version", ownerReference("autoscaling/v1", owner)));

        assertUnchanged(removedVersion);
        assertUnchanged(unknownGroup);
    }
}

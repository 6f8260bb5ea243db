package io.davit.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.concurrent.Concurrently;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NamespaceCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ExtendWith(DavitExtension.class)
@Tag("e2e")
class ManyObjectsTest {

    private static final int OBJECT_COUNT = 300;
    private static final String FINALIZER = "example.com/hold";

    /** Of each kind one object, given its metadata. */
    private static final List<Function<ObjectMeta, HasMetadata>> OBJECT_FACTORIES = List.of(
            meta -> new ConfigMapBuilder().withMetadata(meta).build(),
            meta -> new SecretBuilder().withMetadata(meta).build(),
            meta -> new ServiceAccountBuilder().withMetadata(meta).build(),
            meta -> new RoleBuilder().withMetadata(meta).build());

    private static KubernetesClient client;
    private static ControlPlane controllers;

    @BeforeAll
    static void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), ControlPlane.controllers());
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private static Namespace createNamespace(String name) {
        return client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    private static void createConcurrently(int count, Function<Integer, HasMetadata> object) {
        Concurrently.map(
                        IntStream.range(0, count).boxed().toList(),
                        8,
                        number -> client.resource(object.apply(number)).create())
                .forEach(created -> assertThat(created).isNotNull());
    }

    private static void awaitDeleted(HasMetadata object) {
        client.resource(object).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
    }

    private static void removeFinalizer(HasMetadata object) {
        object.getMetadata().setFinalizers(List.of());
        object.getMetadata().setResourceVersion(null);
        client.resource(object).update();
    }

    @ParameterizedTest
    @EnumSource
    void appliesPropagationPolicyToManyDependents(DeletionPropagation policy) {
        String name = "many-" + policy.toString().toLowerCase(Locale.ROOT);
        createNamespace(name);
        ConfigMap owner = client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(name)
                        .withName("owner")
                        .endMetadata()
                        .build())
                .create();
        createConcurrently(OBJECT_COUNT, number -> {
            HasMetadata dependent = new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(name)
                    .withName("dependent-" + number)
                    .endMetadata()
                    .build();
            dependent.addOwnerReference(owner);
            dependent.getMetadata().getOwnerReferences().getFirst().setBlockOwnerDeletion(true);
            return dependent;
        });

        client.resource(owner).withPropagationPolicy(policy).delete();

        awaitDeleted(owner);
        if (policy == DeletionPropagation.ORPHAN) {
            client.secrets()
                    .inNamespace(name)
                    .informOnCondition(secrets -> secrets.stream()
                            .allMatch(secret ->
                                    secret.getMetadata().getOwnerReferences().isEmpty()))
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
            assertThat(client.secrets().inNamespace(name).list().getItems()).hasSize(OBJECT_COUNT);
        } else {
            client.secrets()
                    .inNamespace(name)
                    .informOnCondition(List::isEmpty)
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
        }
    }

    @Test
    void reportsRemainingContentOfTerminatingNamespace() {
        Namespace crowd = createNamespace("crowd");
        createConcurrently(
                OBJECT_COUNT,
                number -> OBJECT_FACTORIES
                        .get(number % OBJECT_FACTORIES.size())
                        .apply(new ObjectMetaBuilder()
                                .withNamespace("crowd")
                                .withName("object-" + number)
                                .withFinalizers(number < 2 ? List.of(FINALIZER) : List.of())
                                .build()));

        client.resource(crowd).delete();

        awaitConditionMessage(
                crowd,
                "NamespaceContentRemaining",
                "Some resources are remaining: configmaps. has 1 resource instances, secrets. has 1 resource instances");
        awaitConditionMessage(
                crowd,
                "NamespaceFinalizersRemaining",
                "Some content in the namespace has finalizers remaining: example.com/hold in 2 resource instances");
        removeFinalizer(
                client.configMaps().inNamespace("crowd").withName("object-0").get());
        awaitConditionMessage(
                crowd, "NamespaceContentRemaining", "Some resources are remaining: secrets. has 1 resource instances");
        removeFinalizer(
                client.secrets().inNamespace("crowd").withName("object-1").get());
        awaitDeleted(crowd);
    }

    private static void awaitConditionMessage(Namespace namespace, String condition, String message) {
        client.resource(namespace)
                .waitUntilCondition(
                        found -> found.getStatus().getConditions().stream()
                                .filter(each -> each.getType().equals(condition))
                                .map(NamespaceCondition::getMessage)
                                .anyMatch(message::equals),
                        30,
                        TimeUnit.SECONDS);
    }

    @Test
    void namespaceDeletionIncludesUnwatchedResourcesSuchAsEvents() {
        Namespace quiet = createNamespace("quiet");
        Event event = client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withNamespace("quiet")
                        .withName("rumour")
                        .withFinalizers(FINALIZER)
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withNamespace("quiet")
                        .endInvolvedObject()
                        .build())
                .create();

        client.resource(quiet).delete();

        awaitConditionMessage(
                quiet,
                "NamespaceContentRemaining",
                "Some resources are remaining: events. has 1 resource instances,"
                        + " events.events.k8s.io has 1 resource instances"); // the same, served by two groups
        removeFinalizer(event);
        awaitDeleted(quiet);
    }
}

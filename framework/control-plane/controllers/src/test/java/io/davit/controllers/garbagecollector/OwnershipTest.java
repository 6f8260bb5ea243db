package io.davit.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random graphs of owners against {@link OwnershipModel}; {@code -Dgraphs=1000} tries more of them. */
@ExtendWith(DavitExtension.class)
class OwnershipTest {

    private static final int OBJECT_COUNT = 12;
    private static final int DELETION_COUNT = 4;

    private static KubernetesClient client;
    private static ControlPlane controllers;

    private final OwnershipModel model = new OwnershipModel();
    private final Map<String, String> uids = new HashMap<>();
    private String namespace = "default";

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

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("graphs", 15));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void matchesReferenceModelOnRandomOwnerGraphs(long seed) throws Exception {
        Random random = new Random(seed);
        namespace = "graph-" + seed;
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        createGraph(random);
        assertMatchesModel("after all were made");

        for (int i = 0; i < DELETION_COUNT && !model.remainingObjects().isEmpty(); i++) {
            List<String> existing = List.copyOf(model.remainingObjects().keySet());
            String name = existing.get(random.nextInt(existing.size()));
            DeletionPropagation policy = DeletionPropagation.values()[random.nextInt(3)];
            client.configMaps()
                    .inNamespace(namespace)
                    .withName(name)
                    .withPropagationPolicy(policy)
                    .delete();
            model.delete(name, policy == DeletionPropagation.ORPHAN);
            assertMatchesModel("after " + name + " was deleted, " + policy);
        }
    }

    /** Owners are made first; then some references are added that close circles. */
    private void createGraph(Random random) {
        for (int i = 0; i < OBJECT_COUNT; i++) {
            Set<String> owners = new TreeSet<>();
            for (String other : List.copyOf(model.remainingObjects().keySet())) {
                if (random.nextInt(4) == 0) {
                    owners.add(other);
                }
            }
            if (random.nextInt(6) == 0) {
                String missing = "missing-" + i;
                uids.put(missing, UUID.randomUUID().toString());
                owners.add(missing);
            }
            String name = "c" + i;
            ConfigMap map = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName(name)
                    .withOwnerReferences(owners.stream()
                            .map(owner -> ownerReference(owner, random.nextBoolean()))
                            .toList())
                    .endMetadata()
                    .build();
            uids.put(name, client.resource(map).create().getMetadata().getUid());
            model.add(name, owners);
        }
        model.collectGarbage();
        List<String> left = List.copyOf(model.remainingObjects().keySet());
        for (int i = 0; i < 2 && !left.isEmpty(); i++) {
            String owner = left.get(random.nextInt(left.size()));
            String dependent = left.get(random.nextInt(left.size()));
            // Without owners an object would become a dependent; that is another graph, not a circle.
            Set<String> owners = model.remainingObjects().getOrDefault(dependent, Set.of());
            if (!owners.isEmpty() && !owner.equals(dependent) && !owners.contains(owner)) {
                addOwner(dependent, ownerReference(owner, random.nextBoolean()));
                model.addOwner(owner, dependent);
            }
        }
    }

    /** Again if the collector changed the owners since they were read. */
    private void addOwner(String dependent, OwnerReference owner) {
        for (int i = 0; ; i++) {
            try {
                client.configMaps().inNamespace(namespace).withName(dependent).edit(map -> {
                    map.getMetadata().getOwnerReferences().add(owner);
                    return map;
                });
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != 422 || i == 5) {
                    throw e;
                }
            }
        }
    }

    private OwnerReference ownerReference(String owner, boolean blocks) {
        return new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("ConfigMap")
                .withName(owner)
                .withUid(uids.get(owner))
                .withBlockOwnerDeletion(blocks)
                .build();
    }

    /** Waits until the cluster is as the model, and looks again when the collector has nothing to do any more. */
    private void assertMatchesModel(String when) {
        AtomicInteger idlePolls = new AtomicInteger();
        Await.atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(5))
                .alias(when)
                .untilAsserted(() -> {
                    int before = idlePolls.getAndSet(0);
                    assertThat(liveGraph()).isEqualTo(model.remainingObjects());
                    idlePolls.set(controllers.isIdle() ? before + 1 : 0);
                    assertThat(idlePolls)
                            .as("consecutive polls with idle controllers")
                            .hasValue(3);
                });
    }

    private Map<String, Set<String>> liveGraph() {
        return client.configMaps().inNamespace(namespace).list().getItems().stream()
                .collect(Collectors.toMap(
                        map -> map.getMetadata().getName(),
                        map -> map.getMetadata().getOwnerReferences().stream()
                                .map(OwnerReference::getName)
                                .collect(Collectors.toCollection(TreeSet::new)),
                        (one, other) -> one,
                        TreeMap::new));
    }

    @Test
    void deletesDependentsWhenTheOwnersCrdIsDeleted() throws Exception {
        List<HasMetadata> crd = client.load(OwnershipTest.class.getResourceAsStream("/boats.yaml"))
                .create();
        client.resource(crd.getFirst()).waitUntilCondition(OwnershipTest::isEstablished, 30, TimeUnit.SECONDS);
        awaitBoatsDiscovered();
        GenericKubernetesResource owner = client.resource(boat("cutter")).create();
        ConfigMap sail = client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("sail")
                        .addNewOwnerReference()
                        .withApiVersion("example.com/v1")
                        .withKind("Boat")
                        .withName("cutter")
                        .withUid(owner.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .build())
                .create();

        client.resource(crd.getFirst()).delete();

        client.resource(sail).waitUntilCondition(map -> map == null, 1, TimeUnit.MINUTES);
        assertThat(client.resource(sail).get()).isNull();
    }

    /** One that is deleted in the foreground goes only when the collector has seen it. */
    private static void awaitBoatsDiscovered() {
        GenericKubernetesResource first = client.resource(boat("first")).create();
        client.resource(first)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        client.resource(first).waitUntilCondition(object -> object == null, 1, TimeUnit.MINUTES);
    }

    private static GenericKubernetesResource boat(String name) {
        GenericKubernetesResource boat = new GenericKubernetesResource();
        boat.setApiVersion("example.com/v1");
        boat.setKind("Boat");
        boat.setMetadata(
                new ObjectMetaBuilder().withNamespace("default").withName(name).build());
        return boat;
    }

    private static boolean isEstablished(HasMetadata crd) {
        return crd instanceof CustomResourceDefinition served
                && served.getStatus() != null
                && served.getStatus().getConditions() != null
                && served.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }
}

package io.davit.test.controllers.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@OperatorTest
class GarbageCollectedDependentsTest {

    private static final int SHIP_COUNT = 30;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({FleetReconciler.class, LockReconciler.class, DockReconciler.class})
    static class Application {}

    @Autowired
    private DockReconciler dockReconciler;

    private static Fleet applyFleet(TestCluster cluster, String name) {
        Fleet fleet = cluster.apply("""
                apiVersion: example.com/v1
                kind: Fleet
                metadata: {name: %s}
                spec: {ships: %d}
                """.formatted(name, SHIP_COUNT));
        cluster.await(Secret.class, name + "-log-lock");
        for (int i = 0; i < SHIP_COUNT; i++) {
            cluster.await(ConfigMap.class, name + "-ship-" + i);
        }
        return fleet;
    }

    private static List<ConfigMap> configMapsOf(TestCluster cluster, String fleet) {
        return cluster.list(ConfigMap.class).stream()
                .filter(map -> map.getMetadata().getName().startsWith(fleet + "-"))
                .toList();
    }

    @Test
    void deletionCascadesToIndirectDependents(TestCluster cluster) {
        Fleet fleet = applyFleet(cluster, "north");
        List<ConfigMap> maps = configMapsOf(cluster, "north");
        Secret lock = cluster.get(Secret.class, "north-log-lock");
        assertThat(maps).hasSize(SHIP_COUNT + 1);

        cluster.delete(fleet);

        cluster.awaitDeleted(fleet);
        maps.forEach(cluster::awaitDeleted);
        cluster.awaitDeleted(lock);
    }

    @Test
    void removesOwnerReferencesOnOrphanDeletion(TestCluster cluster, KubernetesClient client) {
        Fleet fleet = applyFleet(cluster, "south");

        client.resource(fleet).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();

        cluster.awaitDeleted(fleet);
        cluster.awaitIdle();
        assertThat(configMapsOf(cluster, "south"))
                .hasSize(SHIP_COUNT + 1)
                .allSatisfy(map ->
                        assertThat(map.getMetadata().getOwnerReferences()).isEmpty());
        assertThat(cluster.get(Secret.class, "south-log-lock").getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getName)
                .containsExactly("south-log");
    }

    @Test
    void deletesDependentsOnlyAfterOwnerCleanup(TestCluster cluster) {
        Dock dock = applyDock(cluster, "dry");
        ConfigMap gate = cluster.get(ConfigMap.class, "dry-gate");

        cluster.delete(dock);

        cluster.awaitDeleted(dock);
        cluster.awaitDeleted(gate);
        assertThat(dockReconciler.gateExistedAtCleanupByDock()).containsEntry("dry", true);
    }

    @Test
    void foregroundDeletionWaitsForDependentsAndCleanup(TestCluster cluster, KubernetesClient client) {
        Dock dock = applyDock(cluster, "wet");
        ConfigMap gate = cluster.get(ConfigMap.class, "wet-gate");

        client.resource(dock)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();

        cluster.awaitDeleted(dock);
        assertThat(client.resource(gate).get()).isNull();
        assertThat(dockReconciler.gateExistedAtCleanupByDock()).containsKey("wet");
    }

    private static Dock applyDock(TestCluster cluster, String name) {
        cluster.apply("apiVersion: example.com/v1\nkind: Dock\nmetadata: {name: %s}".formatted(name));
        cluster.await(ConfigMap.class, name + "-gate");
        return cluster.await(Dock.class, name, dock -> !dock.getFinalizers().isEmpty());
    }
}

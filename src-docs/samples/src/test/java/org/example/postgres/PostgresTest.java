package org.example.postgres;

import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.bean.override.convention.TestBean;

@Tag("slow")
@OperatorTest
class PostgresTest {

    static final String SERVER = """
            apiVersion: postgres.example.com/v1
            kind: PostgresServer
            metadata: {name: NAME}
            spec:
              version: "17.5"
              storageGi: 1
              settings: [max_connections = 100]
              podTemplate:
                spec: {containers: [{name: postgres, resources: {limits: {memory: 1Gi}}}]}
            """;

    static final String DATABASE = """
            apiVersion: postgres.example.com/v1
            kind: PostgresDatabase
            metadata: {name: shop}
            spec: {server: NAME}
            """;

    /** What a provisioner and the StatefulSet controller would create. */
    static final String CLAIM = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: expandable}
            provisioner: example.com/disks
            allowVolumeExpansion: true
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: VOLUME}
            spec: {storageClassName: expandable, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
                   csi: {driver: disks.example.com, volumeHandle: a}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-NAME-0,
                       labels: {app.kubernetes.io/name: postgresserver, app.kubernetes.io/instance: NAME}}
            spec: {storageClassName: expandable, volumeName: VOLUME, accessModes: [ReadWriteOnce],
                   resources: {requests: {storage: 1Gi}}}
            """;

    static final String MONITOR_CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: servicemonitors.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              names: {kind: ServiceMonitor, plural: servicemonitors}
              scope: Namespaced
              versions:
              - {name: v1, served: true, storage: true,
                 schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;

    static class RecordingSql extends Sql {

        final Map<String, String> passwords = new ConcurrentHashMap<>();

        @Override
        boolean ensure(String host, Credentials superuser, String name, String password) {
            return passwords.put(name, password) == null;
        }

        @Override
        void drop(String host, Credentials superuser, String name) {
            passwords.remove(name);
        }
    }

    @TestBean Sql sql;

    static Sql sql() {
        return new RecordingSql();
    }

    @Test
    void runsAServerThroughItsLifecycle(TestCluster cluster) {
        String yaml = SERVER.replace("NAME", "main");
        cluster.apply(CLAIM.replace("NAME", "main").replace("VOLUME", cluster.namespace()));
        PostgresDatabase database = cluster.apply(DATABASE.replace("NAME", "main"));
        cluster.awaitReason(database, "Missing");

        // It starts without the Prometheus Operator.
        PostgresServer server = cluster.apply(yaml);
        StatefulSet first = cluster.simulateReady(StatefulSet.class, "main");
        cluster.awaitReady(server);
        assertThat(first.getSpec().getTemplate().getSpec().getContainers().getFirst().getResources().getLimits())
                .containsEntry("memory", new Quantity("1Gi"));
        assertThat(cluster.awaitReady(database).getStatus().url()).endsWith(".svc/shop-db");
        assertThat(((RecordingSql) sql).passwords)
                .containsEntry("shop-db", text(cluster.get(Secret.class, "shop-owner"), "password"));
        HasMetadata crd = cluster.apply(MONITOR_CRD);

        // The migration completes before the rollout.
        yaml = yaml.replace("17.5", "17.6");
        cluster.apply(yaml);
        cluster.await(Job.class, "main-migration");
        cluster.awaitIdle();
        assertThat(image(cluster.get(StatefulSet.class, "main"))).isEqualTo("postgres:17.5");
        cluster.simulateReady(Job.class, "main-migration");
        StatefulSet upgraded = cluster.await(StatefulSet.class, "main", it -> image(it).equals("postgres:17.6"));

        // New settings restart the pod.
        yaml = yaml.replace("= 100", "= 200");
        cluster.apply(yaml);
        cluster.await(StatefulSet.class, "main", it -> !checksum(it).equals(checksum(upgraded)));

        // The volume grows.
        cluster.simulateReady(PersistentVolumeClaim.class, "data-main-0");
        cluster.apply(yaml.replace("storageGi: 1", "storageGi: 2"));
        cluster.await(PersistentVolumeClaim.class, "data-main-0", it -> size(it).equals("2Gi"));
        cluster.await(StatefulSet.class, "main",
                it -> size(it.getSpec().getVolumeClaimTemplates().getFirst()).equals("2Gi"));
        cluster.simulateReady(StatefulSet.class, "main");
        assertThat(cluster.awaitReady(server).getStatus().version()).isEqualTo("17.6");
        assertThatThrownBy(() -> cluster.apply(SERVER.replace("NAME", "main")))
                .hasMessageContaining("volumes cannot shrink");

        // The Prometheus Operator was installed meanwhile, and is removed again.
        cluster.await(ServiceMonitor.class, "main");
        cluster.delete(crd);
        cluster.awaitDeleted(crd);

        cluster.delete(database);
        cluster.awaitDeleted(database);
        assertThat(((RecordingSql) sql).passwords).isEmpty();
        cluster.delete(server);
        cluster.awaitDeleted(server);
        assertThat(cluster.find(Service.class, "main")).isEmpty();
        assertThat(cluster.find(Secret.class, "main-superuser")).isPresent();
        PersistentVolumeClaim claim = cluster.get(PersistentVolumeClaim.class, "data-main-0");

        // A bound PersistentVolume could not be cleaned up.
        cluster.delete(claim);
        cluster.awaitDeleted(claim);
    }

    @ExploreFaults
    void upgradesDespiteFaults(TestCluster cluster) {
        upgrade(cluster);
    }

    @ExploreFaults({"the operator dies after 'apply Job pg-migration'",
            "the operator dies after 'delete StatefulSet pg'"})
    @Tag("e2e")
    void resumesAnInterruptedUpgrade(TestCluster cluster) {
        upgrade(cluster);
    }

    private static void upgrade(TestCluster cluster) {
        PostgresServer server = cluster.apply(SERVER.replace("NAME", "pg"));
        cluster.simulateReady(StatefulSet.class, "pg");
        cluster.awaitReady(cluster.apply(DATABASE.replace("NAME", "pg")));

        cluster.apply(SERVER.replace("NAME", "pg").replace("17.5", "17.6").replace("storageGi: 1", "storageGi: 2"));
        cluster.simulateReady(Job.class, name(server, "migration"));
        cluster.await(StatefulSet.class, "pg", it -> image(it).equals("postgres:17.6"));
        cluster.simulateReady(StatefulSet.class, "pg");
        cluster.awaitReady(server);
    }

    private static String image(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage();
    }

    private static String checksum(StatefulSet set) {
        return set.getSpec().getTemplate()
                .getMetadata()
                .getAnnotations()
                .get("postgresservers.postgres.example.com/checksum");
    }

    private static String size(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().get("storage").toString();
    }
}

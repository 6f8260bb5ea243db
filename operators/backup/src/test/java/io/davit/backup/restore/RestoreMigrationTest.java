package io.davit.backup.restore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;

/** Mappings, patches and the selection of single objects, against an API server. */
@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
class RestoreMigrationTest {

    private static final String OBJECTS_MANIFEST = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: 0
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: 'postgres:17'}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {storageClassName: slow, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: login}
            stringData: {password: swordfish}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: a}
            data: {debug: 'true', url: old}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: b}
            data: {url: old}
            """;

    private static final String MIGRATION_SPEC_YAML = """
            namespaceMapping: {SOURCE: COPY}
            storageClassMapping: {slow: fast, tape: fast}
            imageRegistryMapping: {docker.io: mirror.example.com/hub, quay.io: mirror.example.com/quay}
            patches:
            - target: {kind: StatefulSet}
              patch: 'spec: {template: {spec: {initContainers: [{name: init, image: busybox}]}}}'
            - target: {kind: Secret}
              patch: 'data: {password: bWFybGlu}'
            - target: {kind: Ingress}
              patch: '{}'
            """;

    private RestoreScenario scenario;
    private KubernetesClient client;

    @BeforeEach
    void connect(TestCluster cluster, KubernetesClient kubernetes) {
        client = kubernetes;
        scenario = new RestoreScenario(cluster, kubernetes);
    }

    private void backUpObjects() {
        scenario.cluster.apply(OBJECTS_MANIFEST);
        scenario.backUp(List.of("statefulsets.apps", "secrets", "configmaps"));
    }

    private Change findChange(Restore.Status status, String resource, String name) {
        return requireNonNull(status.changes()).stream()
                .filter(each -> each.object().equals(resource + "/" + scenario.targetNamespace + "/" + name))
                .findFirst()
                .orElseThrow();
    }

    private ConfigMap restoredConfigMap(String name) {
        return client.configMaps()
                .inNamespace(scenario.targetNamespace)
                .withName(name)
                .get();
    }

    @Test
    void reportsMigratedFieldsInDryRunAndAppliesOnRestore() {
        backUpObjects();

        Restore.Status planned = scenario.restore(MIGRATION_SPEC_YAML + "dryRun: true");

        assertThat(findChange(planned, "statefulsets.apps", "db").fields())
                .containsExactly(
                        "spec.template.spec.containers[0].image (mirror.example.com/hub/library/postgres:17, was postgres:17)",
                        "spec.template.spec.initContainers[0].image (busybox, was nothing)",
                        "spec.template.spec.initContainers[0].name (init, was nothing)",
                        "spec.volumeClaimTemplates[0].spec.storageClassName (fast, was slow)");
        assertThat(findChange(planned, "secrets", "login").fields()).containsExactly("data.password");
        assertThat(findChange(planned, "configmaps", "a").fields()).isNull();
        assertThat(planned.warnings())
                .containsExactly(
                        "storageClassMapping: tape matches nothing; the nearest match is slow",
                        "imageRegistryMapping: quay.io matches nothing; the nearest match is docker.io",
                        "patches[2] matches nothing");
        assertThat(client.namespaces().withName(scenario.targetNamespace).get()).isNull();

        Restore.Status done = scenario.restore(MIGRATION_SPEC_YAML);

        assertThat(done.failed()).isZero();
        assertThat(findChange(done, "statefulsets.apps", "db"))
                .isEqualTo(findChange(planned, "statefulsets.apps", "db"));
        var spec = scenario.cluster
                .in(scenario.targetNamespace)
                .get(StatefulSet.class, "db")
                .getSpec();
        assertThat(spec.getTemplate().getSpec().getContainers().getFirst().getImage())
                .isEqualTo("mirror.example.com/hub/library/postgres:17");
        assertThat(spec.getTemplate().getSpec().getInitContainers()).hasSize(1);
        assertThat(spec.getVolumeClaimTemplates().getFirst().getSpec().getStorageClassName())
                .isEqualTo("fast");
        assertThat(requireNonNull(done.transfer()).bytesDone())
                .isPositive()
                .isEqualTo(requireNonNull(done.transfer()).totalBytes());

        // The API server has added defaults to the init container, which a resumed restore must not take for a
        // conflict.
        Restore.Status resumed =
                scenario.restore(MIGRATION_SPEC_YAML + "conflictPolicy: Fail\nresources: [statefulsets.apps]");
        assertThat(resumed.skipped()).isEqualTo(resumed.total());
    }

    @Test
    void failsOnlyTheObjectWhosePatchDoesNotApply() {
        backUpObjects();

        Restore.Status status = scenario.restore("""
                namespaces: [SOURCE]
                namespaceMapping: {SOURCE: COPY}
                patches:
                - target: {kind: ConfigMap, name: a|b}
                  patch: '[{op: remove, path: /data/debug}]'
                - target: {kind: Secret}
                  patch: 'metadata: {namespace: default}'
                """);

        assertThat(status.failed()).isEqualTo(2);
        assertThat(findChange(status, "configmaps", "b").detail()).contains("patches[0] does not apply", "debug");
        assertThat(findChange(status, "secrets", "login").detail()).contains("must not change metadata.namespace");
        assertThat(restoredConfigMap("a").getData()).containsOnlyKeys("url");
        assertThat(restoredConfigMap("b")).isNull();
        assertThat(client.secrets().inNamespace("default").withName("login").get())
                .isNull();
    }

    @Test
    void restoresOneObject() {
        backUpObjects();
        String spec = "namespaceMapping: {SOURCE: COPY}\nobjects: [%s]";

        assertThatThrownBy(() -> scenario.restore(spec.formatted("configmaps/SOURCE/a, configmaps/SOURCE/c")))
                .hasMessageContaining("objects: configmaps/%s/c matches nothing", scenario.sourceNamespace);
        assertThat(restoredConfigMap("a")).isNull();

        assertThat(scenario.restore(spec.formatted("configmaps/SOURCE/a")).changes())
                .extracting(Change::object, Change::action)
                .containsExactlyInAnyOrder(
                        tuple("namespaces/" + scenario.targetNamespace, "Created"),
                        tuple("configmaps/" + scenario.targetNamespace + "/a", "Created"));
    }

    @Test
    void pvcWithMappedStorageClassDoesNotBindToOldPv() {
        scenario.cluster.apply("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: %1$s-new}
                provisioner: example.com/disks
                volumeBindingMode: WaitForFirstConsumer
                ---
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s}
                spec:
                  capacity: {storage: 1Gi}
                  storageClassName: %1$s
                  accessModes: [ReadWriteOnce]
                  persistentVolumeReclaimPolicy: Retain
                  hostPath: {path: /srv}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: orders}
                spec: {storageClassName: %1$s, volumeName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(scenario.sourceNamespace));
        PersistentVolumeClaim claim = scenario.cluster.await(
                PersistentVolumeClaim.class,
                "orders",
                each -> "Bound".equals(each.getStatus().getPhase()));
        scenario.backUp(List.of("persistentvolumeclaims"));
        client.resource(claim).withTimeout(1, TimeUnit.MINUTES).delete();
        scenario.cluster.await(
                PersistentVolume.class,
                scenario.sourceNamespace,
                each -> "Released".equals(each.getStatus().getPhase()));

        Restore.Status status = scenario.restore("storageClassMapping: {SOURCE: SOURCE-new}");

        var restored =
                scenario.cluster.get(PersistentVolumeClaim.class, "orders").getSpec();
        assertThat(restored.getStorageClassName()).isEqualTo(scenario.sourceNamespace + "-new");
        assertThat(restored.getVolumeName()).isNull();
        assertThat(status.warnings()).singleElement().asString().contains("empty volume", "has another StorageClass");
    }
}

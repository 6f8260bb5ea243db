package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.DrillSchedule;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.StandardStatus;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Drills on simulated nodes. */
@OperatorTest
@Tag("slow")
class DrillTest {

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
    }

    /** Simulated Jobs do not run their command, and succeed unless they are annotated. */
    private static final String FAILING_CHECK_POLICY = """
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: failing-check}
spec:
  reinvocationPolicy: Never
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
  matchConditions: [{name: index, expression: "has(object.metadata.generateName) && object.metadata.generateName.startsWith('drill-index')"}]
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations/simulated.davit.io~1exit-code', value: '1'}]"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: failing-check}
spec: {policyName: failing-check}
""";

    private TestCluster cluster;
    private TestCluster scratch;

    @BeforeEach
    void connect(TestCluster source) {
        cluster = source;
        scratch = source.in(source.namespace() + "-scratch");
    }

    @Test
    void provesTheNewestRunAndLeavesNothingBehind(KubernetesClient client) {
        Stream.of(FAILING_CHECK_POLICY.split("---\n")).forEach(manifest -> cluster.apply(manifest));
        String name = scratch.namespace();
        NamespaceBuilder namespace =
                new NamespaceBuilder().withNewMetadata().withName(name).endMetadata();
        client.resource(namespace.build()).serverSideApply();

        new Workload(scratch, client).grantRole("cluster-admin");
        Workload shop = new Workload(cluster, client);
        shop.grantRole("edit");
        shop.createPvcAndStartPod("db", "", "accessModes: [ReadWriteOnce]");
        shop.exec("db", "echo rows > /data/table");
        cluster.apply(new ConfigMapBuilder()
                .withNewMetadata()
                .withName("settings")
                .endMetadata()
                .build());
        cluster.awaitReady(shop.backUp("nightly", """
sources: [{volumes: {}}], drill: {schedule: '@every 1h', sourceNamespace: %s, scratchNamespace: %s,
  checks: [{name: table, image: app, command: [sh, -c, 'cat /volumes/db/table']}]}""".formatted(cluster.namespace(), name)));
        cluster.awaitReason(drill("ungranted"), "NotGranted");
        client.resource(namespace
                        .editMetadata()
                        .addToLabels("davit.io/drills", "allowed")
                        .endMetadata()
                        .build())
                .serverSideApply();

        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(61));
        Backup backup = cluster.await(
                Backup.class,
                "nightly",
                each -> StandardStatus.of(each).conditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Drilled")));
        assertThat(StandardStatus.of(backup).conditions())
                .anyMatch(each -> each.getMessage().endsWith("restored 1 volumes, passed 1 checks"));
        assertThat(backup.getStatus().drill())
                .extracting(DrillSchedule.Status::lastSuccessRun)
                .isEqualTo("nightly");
        assertScratchIsEmpty(client);

        assertThat(cluster.awaitReason(drill("failing"), "CheckFailed").getMessage())
                .contains("check index failed with exit code 1");
        assertScratchIsEmpty(client);

        scratch.apply("""
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: open}
spec: {podSelector: {}, egress: [{}]}
""");
        cluster.awaitReason(drill("exposed"), "NotIsolated");
    }

    private Restore drill(String name) {
        return cluster.apply("""
apiVersion: davit.io/v1
kind: Restore
metadata: {name: %s}
spec:
  backup: nightly
  dryRun: true
  namespaces: [%2$s]
  namespaceMapping: {%2$s: %3$s}
  drill: {checks: [{name: index, image: app, command: [sh, -c, 'cat /volumes/db/index']}]}
""".formatted(name, cluster.namespace(), scratch.namespace()));
    }

    private void assertScratchIsEmpty(KubernetesClient client) {
        assertThat(scratch.find(ConfigMap.class, "settings")).isEmpty();
        assertThat(scratch.list(Pod.class)).isEmpty();
        assertThat(scratch.list(NetworkPolicy.class)).isEmpty();
        assertThat(client.persistentVolumes().list().getItems())
                .isNotEmpty()
                .noneMatch(volume -> volume.getSpec().getClaimRef() != null
                        && scratch.namespace()
                                .equals(volume.getSpec().getClaimRef().getNamespace()));
    }
}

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
    jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations/simulated.davit.io~1exit-code.commands', value: '1'}]"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: failing-check}
spec: {policyName: failing-check}
""";

    /** The check "hang" never ends, and the network probe of the check "open" finds its network open. */
    private static final String DUMP_CHECKS_POLICY = """
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: dump-checks}
spec:
  reinvocationPolicy: Never
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
  matchConditions: [{name: checks, expression: "has(object.metadata.generateName) && object.metadata.generateName.matches('^drill-(hang|open)')"}]
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        object.metadata.generateName.startsWith('drill-hang')
        ? [JSONPatch{op: 'add', path: '/metadata/annotations/simulated.davit.io~1run-for.commands', value: '9h'},
           JSONPatch{op: 'add', path: '/metadata/annotations/simulated.davit.io~1log', value: 'waiting for a lock'}]
        : [JSONPatch{op: 'add', path: '/metadata/annotations/simulated.davit.io~1exit-code.network-probe', value: '3'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: dump-checks}
spec: {policyName: dump-checks}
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

    @Test
    void givesACheckItsDumpBehindAProvenPolicyAndReportsItIfItHangs(KubernetesClient client) {
        scratch = cluster.in(cluster.namespace() + "-dumps");
        Stream.of(DUMP_CHECKS_POLICY.split("---\n")).forEach(manifest -> cluster.apply(manifest));
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(scratch.namespace())
                        .addToLabels("davit.io/drills", "allowed")
                        .endMetadata()
                        .build())
                .create();
        Workload checks = new Workload(scratch, client);
        checks.grantRole("cluster-admin");
        Workload shop = new Workload(cluster, client);
        shop.grantRole("edit");
        shop.createPvcAndStartPod("orders", "", "accessModes: [ReadWriteOnce]");
        cluster.awaitReady(shop.backUp("dumps", """
sources: [{command: {name: orders, podSelector: {matchLabels: {app: shop}}, dump: [echo, rows], restore: [cat], claimNames: [orders]}}]"""));

        Restore hung = drill("hung", "dumps", "name: hang, dumps: [orders], timeoutSeconds: 600");
        cluster.await(
                Restore.class,
                "hung",
                each -> each.getStatus() != null
                        && "running check hang: waiting for a lock"
                                .equals(each.getStatus().progress()));
        Pod check = podWithLabel("job-name");
        String target = podWithLabel("davit.io/drill-probe-target").getStatus().getPodIP();
        // Simulated nodes ignore the subPath of a PVC.
        assertThat(exec(client, check, "cat /dumps/dumps/orders")).isEqualTo("rows");
        assertThat(exec(client, check, "wget -qO- %s:18081 2>&1; true".formatted(target)))
                .contains("timed out");
        assertThat(exec(client, check, "wget -qO- %s:18080 2>&1; true".formatted(target)))
                .doesNotContain("timed out");
        cluster.advance(Duration.ofMinutes(11));
        assertThat(cluster.awaitReason(hung, "CheckFailed").getMessage())
                .containsPattern("check hang did not finish within \\d+ seconds: waiting for a lock");
        assertScratchIsEmpty(client);

        assertThat(cluster.awaitReason(drill("open", "dumps", "name: open, dumps: [orders]"), "NotIsolated")
                        .getMessage())
                .contains("check open was not started, because its network was still open");
        assertThat(cluster.awaitReason(drill("misspelled", "dumps", "name: load, dumps: [order]"), "CheckFailed")
                        .getMessage())
                .contains("needs the dumps [order], but the run has [orders]");

        cluster.awaitReady(drill("unprobed", "dumps", "name: open, dumps: [orders], skipNetworkProbe: true"));
        Restore.Status status = cluster.get(Restore.class, "unprobed").getStatus();
        assertThat(status.progress()).endsWith("restored 0 volumes and 1 dumps, passed 1 checks");
        assertThat(status.warnings()).containsExactly("check open ran without proof that its network was closed");
    }

    private Pod podWithLabel(String label) {
        return scratch.list(Pod.class).stream()
                .filter(pod -> pod.getMetadata().getLabels().containsKey(label))
                .findFirst()
                .orElseThrow();
    }

    private String exec(KubernetesClient client, Pod pod, String script) {
        return new Workload(scratch, client).exec(pod.getMetadata().getName(), "commands", script);
    }

    private Restore drill(String name) {
        return drill(name, "nightly", "name: index");
    }

    private Restore drill(String name, String backup, String check) {
        return cluster.apply("""
apiVersion: davit.io/v1
kind: Restore
metadata: {name: %s}
spec:
  backup: %4$s
  dryRun: true
  namespaces: [%2$s]
  namespaceMapping: {%2$s: %3$s}
  drill: {checks: [{%5$s, image: app, command: [check]}]}
""".formatted(name, cluster.namespace(), scratch.namespace(), backup, check));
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

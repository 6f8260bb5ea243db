package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.crds.backup.BackupLocation;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@OperatorTest
@Tag("slow")
class LocationStatusTest {

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerDirectoryProperty(DynamicPropertyRegistry properties) {
        properties.add("davit.etcd-snapshot.directory", () -> folder);
    }

    private static BackupLocation applyLocation(TestCluster cluster, String name, String path) {
        BackupLocation location = cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: %s}
                spec: {directory: {path: '%s'}}
                """.formatted(name, path));
        cluster.awaitIdle();
        cluster.advance(Duration.ofSeconds(6));
        return location;
    }

    @Test
    void reportsLocationStatusWithoutBackupOperator(TestCluster cluster) {
        assertThat(cluster.awaitReady(applyLocation(cluster, "alone", "etcd"))
                        .getStatus()
                        .runs())
                .isZero();
    }

    @Test
    void leavesTheStatusToARunningBackupOperator(TestCluster cluster, KubernetesClient client) {
        cluster.awaitReason(applyLocation(cluster, "both", ".."), "InvalidPath");
        Resource<GenericKubernetesResource> location = client.genericKubernetesResources(
                        "davit.io/v1", "BackupLocation")
                .inNamespace(cluster.namespace())
                .withName("both");

        PatchContext backupOperator = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("backuplocations.davit.io")
                .withForce(true)
                .build();
        location.subresource("status").patch(backupOperator, """
                {"apiVersion": "davit.io/v1", "kind": "BackupLocation", "metadata": {"name": "both"},
                 "status": {"observedGeneration": 1, "conditions": [
                   {"type": "Ready", "status": "False", "reason": "Theirs", "message": "theirs", "lastTransitionTime": "2026-01-01T00:00:00Z"},
                   {"type": "Stalled", "status": "True", "reason": "Theirs", "message": "theirs", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
                """);
        await().untilAsserted(() -> assertThat(conditionReasons(location)).containsExactly("Theirs", "Theirs"));
        cluster.advance(Duration.ofMinutes(11));
        cluster.awaitIdle();
        assertThat(conditionReasons(location)).containsExactly("Theirs", "Theirs");

        // The backup operator is uninstalled, and does not observe the next generation.
        cluster.awaitReady(applyLocation(cluster, "both", "etcd"));
        assertThat(conditionReasons(location)).containsExactly("Reconciled");
    }

    private static List<String> conditionReasons(Resource<GenericKubernetesResource> location) {
        List<Map<String, String>> conditions = location.get().get("status", "conditions");
        return conditions.stream()
                .map(each -> String.valueOf(each.get("reason")))
                .toList();
    }
}

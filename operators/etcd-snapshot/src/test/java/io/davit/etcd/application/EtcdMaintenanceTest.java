package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.crds.etcd.EtcdMaintenance;
import io.davit.etcd.member.MemberClient;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OperatorTest
@NeedsEtcd
class EtcdMaintenanceTest {

    private static final String LARGE_VALUE = "x".repeat(100_000);

    @TempDir
    private Path folder;

    private static String maintenanceYaml(String name, String url) {
        return """
                apiVersion: davit.io/v1
                kind: EtcdMaintenance
                metadata: {name: %s}
                spec: {etcd: {endpoints: ['%s']}}
                """.formatted(name, url);
    }

    @Test
    void reportsAnInvalidEndpoint(TestCluster cluster) {
        EtcdMaintenance wrong = cluster.apply(maintenanceYaml("wrong", "etcd.example.com"));
        assertThat(cluster.awaitReason(wrong, "InvalidEndpoint").getMessage())
                .contains("'etcd.example.com' is not a client URL");
    }

    /** As it is when the objects of this very cluster are in the etcd that is full. */
    @Test
    void clearsTheNoSpaceAlarmWhileStatusWritesFail(TestCluster cluster) throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder, "--quota-backend-bytes=2000000");
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            etcd.runEtcdctl("put", "key", LARGE_VALUE);
                        }
                    })
                    .hasMessageContaining("database space exceeded");
            HasMetadata policy = cluster.apply("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingAdmissionPolicy
                    metadata: {name: no-space}
                    spec:
                      matchConstraints:
                        resourceRules:
                        - {apiGroups: [davit.io], apiVersions: [v1], operations: [UPDATE], resources: [etcdmaintenances/status]}
                      matchConditions: [{name: full, expression: object.metadata.name == 'full'}]
                      validations: [{expression: 'false', message: database space exceeded}]
                    """);
            HasMetadata binding = cluster.apply("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingAdmissionPolicyBinding
                    metadata: {name: no-space}
                    spec: {policyName: no-space, validationActions: [Deny]}
                    """);
            EtcdMaintenance full = cluster.apply(maintenanceYaml("full", etcd.url()));

            Await.atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(100))
                    .untilAsserted(() -> assertThat(member.listAlarms()).isEmpty());
            assertThat(cluster.await(EtcdMaintenance.class, "full").getStatus()).isNull();

            cluster.delete(binding);
            cluster.delete(policy);
            assertThat(cluster.awaitReady(full).getStatus().members()).hasSize(1);
        }
    }
}

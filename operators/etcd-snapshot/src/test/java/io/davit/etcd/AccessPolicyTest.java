package io.davit.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.crds.Manifests;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot contains every Secret, so the operator gives one only to users who already have that access. */
@Tag("slow")
class AccessPolicyTest {

    private static final String CRD_RESOURCE_TEMPLATE = "/META-INF/fabric8/%s.davit.io-v1.yml";
    private static final Path RBAC_RULES_DIRECTORY = Path.of("../../charts/etcd-snapshot/files/rbac");
    private static final String ETCD_CONNECTION_YAML = "{endpoints: ['http://127.0.0.1:1']}";

    /** In the namespace {@code default}, Alice may do everything. Bob may have the operator connect, but see no Secrets. */
    private static final String USERS_RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: alice, namespace: default}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: alice}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: bob}
            rules: [{apiGroups: [davit.io], resources: [etcdsnapshots, etcdrestores], verbs: [create, connect]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: bob}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: bob}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
            """;

    /** As the chart gives them to an operator that watches the namespace {@code default} alone. */
    private static final String OPERATOR_RBAC_TEMPLATE = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: operator}
            rules:
            %s
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: operator}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: operator, namespace: default}
            rules:
            %s
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: operator, namespace: default}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
            """;

    @RegisterExtension
    static final DavitExtension DAVIT = DavitExtension.builder()
            .manifest(CRD_RESOURCE_TEMPLATE.formatted("etcdsnapshots"))
            .manifest(CRD_RESOURCE_TEMPLATE.formatted("etcdsnapshotschedules"))
            .manifest(CRD_RESOURCE_TEMPLATE.formatted("etcdmaintenances"))
            .manifest(CRD_RESOURCE_TEMPLATE.formatted("etcdrestores"))
            .user("alice")
            .user("bob")
            .user("operator")
            .build();

    @BeforeAll
    static void install() throws Exception {
        create(DAVIT.client(), USERS_RBAC);
        create(
                DAVIT.client(),
                OPERATOR_RBAC_TEMPLATE.formatted(readRbacRules("cluster.yaml"), readRbacRules("watched.yaml")));
        create(DAVIT.client(), Manifests.ofAccess(EtcdOperators.class));
        Await.atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(50))
                .alias("the policies are enforced")
                .until(() -> !createAndGetDenial("alice", "EtcdSnapshot", ETCD_CONNECTION_YAML)
                        .isEmpty());
    }

    private static String readRbacRules(String file) throws IOException {
        return Files.readString(RBAC_RULES_DIRECTORY.resolve(file));
    }

    private static void create(KubernetesClient client, String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    /** Why the user may not make such an object; empty if it was made. */
    private static String createAndGetDenial(String user, String kind, String connection) {
        String schedule = kind.equals("EtcdSnapshotSchedule") ? "schedule: '0 * * * *', " : "";
        try {
            create(DAVIT.running().client(user), """
                    apiVersion: davit.io/v1
                    kind: %s
                    metadata: {generateName: test-, namespace: default}
                    spec: {%setcd: %s}
                    """.formatted(kind, schedule, connection));
            return "";
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).as(e.getMessage()).isEqualTo(403);
            return String.valueOf(e.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"EtcdSnapshot", "EtcdSnapshotSchedule", "EtcdMaintenance"})
    void requiresTheClusterWideConnectPermission(String kind) {
        assertThat(createAndGetDenial("alice", kind, ETCD_CONNECTION_YAML))
                .contains("ClusterRoleBinding that grants the verb connect");
        assertThat(createAndGetDenial("admin", kind, ETCD_CONNECTION_YAML)).isEmpty();
    }

    @Test
    void requiresReadAccessToTheCertificateSecret() {
        assertThat(createAndGetDenial("bob", "EtcdSnapshot", ETCD_CONNECTION_YAML))
                .isEmpty();
        assertThat(createAndGetDenial(
                        "bob", "EtcdSnapshot", "{endpoints: ['https://127.0.0.1:1'], secretRef: {name: etcd}}"))
                .contains("spec.etcd.secretRef");
    }

    @Test
    void restoreRequiresPodCreateAndExecPermissions() {
        String members = "{endpoints: ['http://127.0.0.1:1']}, members: [{name: a, peerURLs: ['http://a:2380']}]";
        assertThat(createAndGetDenial("bob", "EtcdRestore", members)).contains("create pods and pods/exec");
        assertThat(createAndGetDenial("alice", "EtcdRestore", members))
                .contains("ClusterRoleBinding that grants the verb connect");
        assertThat(createAndGetDenial("admin", "EtcdRestore", members)).isEmpty();
    }

    @Test
    void allowsOperatorToCreateScheduledSnapshots() {
        assertThat(createAndGetDenial(
                        "operator", "EtcdSnapshot", "{endpoints: ['https://127.0.0.1:1'], secretRef: {name: etcd}}"))
                .isEmpty();
    }
}

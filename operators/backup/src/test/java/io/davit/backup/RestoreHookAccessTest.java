package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.crds.Manifests;
import io.davit.locations.AccessChecker;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The full access that the admission policy requires for a Restore includes {@code pods/exec}, which hooks need. */
class RestoreHookAccessTest {

    private static final String USER_RBAC_TEMPLATE = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: %1$s, namespace: default}
            rules: [{apiGroups: ['*'], resources: %2$s, verbs: ['*']}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: %1$s, namespace: default}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %1$s}]
            """;

    private static final String RESTORE_MANIFEST = """
            apiVersion: davit.io/v1
            kind: Restore
            metadata: {generateName: test-, namespace: default}
            spec:
              backup: nightly
              namespaces: [default]
              hooks: {post: [{name: a, podSelector: {}, command: [env]}]}
            """;

    @Test
    void requiresExecPermissionForRestoreHooks() {
        try (TestServer server = new TestServer("alice", "bob");
                KubernetesClient alice = server.client("alice");
                KubernetesClient bob = server.client("bob")) {
            server.create(server.adminClient(), USER_RBAC_TEMPLATE.formatted("alice", "['*']"));
            server.create(
                    server.adminClient(),
                    USER_RBAC_TEMPLATE.formatted("bob", "[restores, secrets, pods, roles, rolebindings]"));
            server.create(server.adminClient(), Manifests.ofAccess(BackupOperators.class));

            Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(createRestoreAndGetDenial(server, bob)).contains("all permissions there");
                assertThat(createRestoreAndGetDenial(server, alice)).isEmpty();
            });
            assertThat(canExec(bob)).isFalse();
            assertThat(canExec(alice)).isTrue();
        }
    }

    private static String createRestoreAndGetDenial(TestServer server, KubernetesClient user) {
        try {
            server.create(user, RESTORE_MANIFEST);
            return "";
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static boolean canExec(KubernetesClient user) {
        return new AccessChecker(user)
                .isAllowed(new ResourceAttributesBuilder()
                        .withNamespace("default")
                        .withVerb("create")
                        .withResource("pods")
                        .withSubresource("exec")
                        .build());
    }
}

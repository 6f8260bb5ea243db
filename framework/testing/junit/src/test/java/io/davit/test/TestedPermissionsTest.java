package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionScope;
import io.davit.generator.rbac.RecordedPermissions;
import io.davit.rbac.Action;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class TestedPermissionsTest {

    private static final String TEST_NAMESPACE = "webpagestest-1f3a9c";
    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
    private static final String CERTIFICATES_GROUP = "certificates.k8s.io";

    private final TestedPermissions permissions =
            TestedPermissions.of(new DefaultListableBeanFactory(), TEST_NAMESPACE, RecordedPermissions.NONE);

    private static Permission recordedPermission(
            PermissionScope scope, String group, String resource, List<String> names, String verb) {
        return new Permission(scope, group, resource, names, List.of(verb), Set.of("requests of tests"));
    }

    @Test
    void recordsResourceNamesForBindAndSignVerbs() {
        permissions
                .requestLog()
                .recordAllowed(new Action.OnResource("bind", RBAC_GROUP, "clusterroles", "", TEST_NAMESPACE, "view"));
        permissions
                .requestLog()
                .recordAllowed(new Action.OnResource("sign", CERTIFICATES_GROUP, "signers", "", "", "example.com/web"));
        permissions
                .requestLog()
                .recordAllowed(new Action.OnResource("get", "", "secrets", "", TEST_NAMESPACE, "login"));

        assertThat(permissions.ungrantedPermissions())
                .containsExactlyInAnyOrder(
                        recordedPermission(
                                PermissionScope.WATCHED, RBAC_GROUP, "clusterroles", List.of("view"), "bind"),
                        recordedPermission(
                                PermissionScope.CLUSTER,
                                CERTIFICATES_GROUP,
                                "signers",
                                List.of("example.com/web"),
                                "sign"),
                        recordedPermission(PermissionScope.WATCHED, "", "secrets", List.of(), "get"));
    }

    @Test
    void treatsFaultRunNamespaceAsWatchedNamespace() {
        permissions.requestLog().addNamespace("webpagestest-2b4d8e");
        permissions
                .requestLog()
                .recordAllowed(new Action.OnResource("get", "", "secrets", "", "webpagestest-2b4d8e", "login"));
        permissions.requestLog().recordAllowed(new Action.OnResource("get", "", "services", "", "elsewhere", "web"));

        assertThat(permissions.ungrantedPermissions())
                .containsExactlyInAnyOrder(
                        recordedPermission(PermissionScope.WATCHED, "", "secrets", List.of(), "get"),
                        recordedPermission(PermissionScope.CLUSTER, "", "services", List.of(), "get"));
    }
}

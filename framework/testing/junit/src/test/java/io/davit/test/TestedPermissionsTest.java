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

    private static final String HOME = "webpagestest-1f3a9c";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String CERTIFICATES = "certificates.k8s.io";

    private final TestedPermissions rights =
            TestedPermissions.of(new DefaultListableBeanFactory(), HOME, RecordedPermissions.NONE);

    private static Permission found(
            PermissionScope scope, String group, String resource, List<String> names, String verb) {
        return new Permission(scope, group, resource, names, List.of(verb), Set.of("requests of tests"));
    }

    @Test
    void findsTheRightToBindOneRoleOnly() {
        rights.requests().allowed(new Action.OnResource("bind", RBAC, "clusterroles", "", HOME, "view"));
        rights.requests().allowed(new Action.OnResource("sign", CERTIFICATES, "signers", "", "", "example.com/web"));
        rights.requests().allowed(new Action.OnResource("get", "", "secrets", "", HOME, "login"));

        assertThat(rights.beyond())
                .containsExactlyInAnyOrder(
                        found(PermissionScope.WATCHED, RBAC, "clusterroles", List.of("view"), "bind"),
                        found(PermissionScope.CLUSTER, CERTIFICATES, "signers", List.of("example.com/web"), "sign"),
                        found(PermissionScope.WATCHED, "", "secrets", List.of(), "get"));
    }

    @Test
    void takesAnExploredRunForTheClassItself() {
        rights.requests().alsoIn("webpagestest-2b4d8e");
        rights.requests().allowed(new Action.OnResource("get", "", "secrets", "", "webpagestest-2b4d8e", "login"));
        rights.requests().allowed(new Action.OnResource("get", "", "services", "", "elsewhere", "web"));

        assertThat(rights.beyond())
                .containsExactlyInAnyOrder(
                        found(PermissionScope.WATCHED, "", "secrets", List.of(), "get"),
                        found(PermissionScope.CLUSTER, "", "services", List.of(), "get"));
    }
}

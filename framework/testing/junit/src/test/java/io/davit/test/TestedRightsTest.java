package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.rbac.FoundRights;
import io.davit.generator.rbac.Right;
import io.davit.generator.rbac.Scope;
import io.davit.rbac.Action;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class TestedRightsTest {

    private static final String HOME = "webpagestest-1f3a9c";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String CERTIFICATES = "certificates.k8s.io";

    private final TestedRights rights = TestedRights.of(new DefaultListableBeanFactory(), HOME, FoundRights.NONE);

    private static Right found(Scope scope, String group, String resource, List<String> names, String verb) {
        return new Right(scope, group, resource, names, List.of(verb), Set.of("requests of tests"));
    }

    @Test
    void findsTheRightToBindOneRoleOnly() {
        rights.requests().allowed(new Action.OnResource("bind", RBAC, "clusterroles", "", HOME, "view"));
        rights.requests().allowed(new Action.OnResource("sign", CERTIFICATES, "signers", "", "", "example.com/web"));
        rights.requests().allowed(new Action.OnResource("get", "", "secrets", "", HOME, "login"));

        assertThat(rights.beyond())
                .containsExactlyInAnyOrder(
                        found(Scope.WATCHED, RBAC, "clusterroles", List.of("view"), "bind"),
                        found(Scope.CLUSTER, CERTIFICATES, "signers", List.of("example.com/web"), "sign"),
                        found(Scope.WATCHED, "", "secrets", List.of(), "get"));
    }

    @Test
    void takesAnExploredRunForTheClassItself() {
        rights.requests().alsoIn("webpagestest-2b4d8e");
        rights.requests().allowed(new Action.OnResource("get", "", "secrets", "", "webpagestest-2b4d8e", "login"));
        rights.requests().allowed(new Action.OnResource("get", "", "services", "", "elsewhere", "web"));

        assertThat(rights.beyond())
                .containsExactlyInAnyOrder(
                        found(Scope.WATCHED, "", "secrets", List.of(), "get"),
                        found(Scope.CLUSTER, "", "services", List.of(), "get"));
    }
}

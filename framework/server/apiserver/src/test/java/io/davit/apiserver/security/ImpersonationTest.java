package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.local.LocalRequest;
import io.davit.rbac.Action;
import io.davit.rbac.Binding;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.RoleRef;
import io.davit.rbac.Rule;
import io.davit.rbac.Subject;
import io.davit.registry.request.Caller;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

class ImpersonationTest {

    private static final Caller ADMIN = Caller.of("admin", "system:masters", "system:authenticated");
    private static final Caller HELPDESK = Caller.of("helpdesk", "system:authenticated");
    private static final Action LIST_PODS_ACTION = new Action.OnResource("list", "", "pods", "", "shop", "");

    private final RoleAuthorizer rbacAuthorizer = new RoleAuthorizer();
    private final Impersonation impersonation = new Impersonation(rbacAuthorizer);

    @Test
    void ignoresUnrelatedHeaders() {
        assertThat(impersonate(ADMIN, Map.of("Accept", "x"))).isSameAs(ADMIN);
        assertThat(impersonate(ADMIN, Map.of("Impersonate-User", ""))).isSameAs(ADMIN);
        assertThat(impersonate(ADMIN, Map.of("Impersonate-Nonsense", "x"))).isSameAs(ADMIN);
    }

    @Test
    void impersonatesTheRequestedUser() {
        assertThat(impersonate(
                        ADMIN,
                        Map.of(
                                "impersonate-user", "dave",
                                "Impersonate-Group", "ops",
                                "Impersonate-Uid", "7",
                                "Impersonate-Extra-Acme.com%2FProject", "p")))
                .isEqualTo(new Caller(
                        "dave", "7", List.of("ops", "system:authenticated"), Map.of("acme.com/project", List.of("p"))));
        assertThat(impersonate(ADMIN, Map.of("Impersonate-User", "system:serviceaccount:shop:robot")))
                .isEqualTo(Caller.serviceAccount("shop", "robot"));
        assertThat(impersonate(ADMIN, Map.of("Impersonate-User", "system:anonymous"))
                        .groups())
                .containsExactly("system:unauthenticated");
    }

    @Test
    void rejectsImpersonatedGroupsWithoutUser() {
        assertThatThrownBy(() -> impersonate(HELPDESK, Map.of("Impersonate-Group", "system:masters")))
                .hasMessage("requested &user.DefaultInfo{Name:\"\", UID:\"\", Groups:[]string{\"system:masters\"},"
                        + " Extra:map[string][]string(nil)} without impersonating a user name");
    }

    @Test
    void authorizesEachImpersonatedAttribute() {
        Map<String, String> dave = Map.of("Impersonate-User", "dave");
        Map<String, String> root = Map.of("Impersonate-User", "dave", "Impersonate-Group", "system:masters");
        assertThatThrownBy(() -> impersonate(HELPDESK, dave))
                .hasMessage("pods is forbidden: User \"helpdesk\" cannot impersonate-on:user-info:list resource"
                        + " \"pods\" in API group \"\" in the namespace \"shop\"");

        grantPermission("", "users", "impersonate", "dave");

        assertThat(impersonate(HELPDESK, dave).name()).isEqualTo("dave");
        assertThatThrownBy(() -> impersonate(HELPDESK, root))
                .hasMessageStartingWith(
                        "groups \"system:masters\" is forbidden: User \"helpdesk\" cannot impersonate resource \"groups\"");
        assertThatThrownBy(() -> impersonate(HELPDESK, Map.of("Impersonate-User", "eve")))
                .hasMessageContaining("cannot impersonate-on");
    }

    @Test
    void impersonationCanBeLimitedToOneAction() {
        grantPermission("authentication.k8s.io", "users", "impersonate:user-info", "dave");
        grantPermission("", "pods", "impersonate-on:user-info:list", "");

        assertThat(impersonate(HELPDESK, Map.of("Impersonate-User", "dave")).name())
                .isEqualTo("dave");
        assertThatThrownBy(() -> impersonate(HELPDESK, Map.of("Impersonate-User", "eve")))
                .hasMessageContaining("cannot impersonate:user-info resource \"users\"");
        assertThatThrownBy(() -> impersonate(HELPDESK, Map.of("Impersonate-User", "system:node:n")))
                .hasMessageContaining("cannot impersonate-on:arbitrary-node:list");
    }

    @Test
    void constrainedImpersonationExcludesSystemMasters() {
        grantPermission("authentication.k8s.io", "*", "impersonate:user-info", "");
        grantPermission("", "pods", "impersonate-on:user-info:list", "");

        assertThatThrownBy(() -> impersonate(
                        HELPDESK, Map.of("Impersonate-User", "dave", "Impersonate-Group", "system:masters")))
                .hasMessageContaining("impersonating the system:masters group is not allowed");
    }

    @Test
    void constrainedNodeImpersonationRejectsExtraGroups() {
        grantPermission("authentication.k8s.io", "*", "impersonate:arbitrary-node", "");
        grantPermission("", "pods", "impersonate-on:arbitrary-node:list", "");

        assertThat(impersonate(HELPDESK, Map.of("Impersonate-User", "system:node:n"))
                        .groups())
                .containsExactly("system:nodes", "system:authenticated");
        assertThatThrownBy(() ->
                        impersonate(HELPDESK, Map.of("Impersonate-User", "system:node:n", "Impersonate-Group", "ops")))
                .hasMessageStartingWith("users \"system:node:n\" is forbidden");
    }

    @Test
    void allowsServiceAccountToImpersonateAssociatedNode() {
        Caller agent = new Caller(
                "system:serviceaccount:shop:agent",
                "",
                List.of(),
                Map.of("authentication.kubernetes.io/node-name", List.of("n")));
        grantPermission(agent.name(), "authentication.k8s.io", "nodes", "impersonate:associated-node", "");
        grantPermission(agent.name(), "", "pods", "impersonate-on:associated-node:list", "");

        assertThat(impersonate(agent, Map.of("Impersonate-User", "system:node:n"))
                        .name())
                .isEqualTo("system:node:n");
        assertThatThrownBy(() -> impersonate(agent, Map.of("Impersonate-User", "system:node:m")))
                .hasMessageContaining("cannot impersonate-on:arbitrary-node:list");
    }

    private void grantPermission(String group, String resource, String verb, String name) {
        grantPermission("helpdesk", group, resource, verb, name);
    }

    private void grantPermission(String user, String group, String resource, String verb, String name) {
        RoleRef role = new RoleRef("", verb);
        List<String> names = name.isEmpty() ? List.of() : List.of(name);
        rbacAuthorizer.role(
                role, List.of(new Rule(List.of(verb), List.of(group), List.of(resource), names, List.of())));
        rbacAuthorizer.binding(new Binding("", verb, role, List.of(new Subject.Person(user))));
    }

    private Caller impersonate(Caller requester, Map<String, String> sent) {
        HttpHeaders headers = new HttpHeaders();
        sent.forEach(headers::add);
        return impersonation.resolveCaller(
                requester,
                new LocalRequest(HttpMethod.GET, headers, new byte[0], new EmbeddedChannel().eventLoop(), null),
                LIST_PODS_ACTION);
    }
}

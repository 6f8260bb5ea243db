package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.ControllerFor;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AggregatedRoleWarningsTest {

    @Operator
    static class Borrowing {
        @Related(anyNamespace = true)
        Ref<Secret> login(WebPage page) {
            return Ref.to("login");
        }
    }

    @Operator
    @RbacRule(resources = "nodes", verbs = "list")
    static class Local {
        @Related
        Ref<Secret> login(WebPage page) {
            return Ref.to("login");
        }
    }

    @ControllerFor(WebPage.class)
    @RbacRule(resources = "namespaces", verbs = "create")
    static class Provisioning {}

    @Test
    void warnsWhenTenantsMayWriteAKindWhoseOperatorLeavesTheNamespace() {
        assertThat(warnings("edit", Borrowing.class))
                .singleElement()
                .asString()
                .contains("role edit write webpages.example.com", "secrets (Borrowing.login)");
        assertThat(warnings("admin", Provisioning.class))
                .singleElement()
                .asString()
                .contains("role admin", "namespaces (Provisioning");
    }

    @Test
    void acceptsReadAccessAndOperatorsThatStayInTheNamespace() {
        assertThat(warnings("view", Borrowing.class)).isEmpty();
        assertThat(warnings("edit", Local.class)).isEmpty();
    }

    private static List<String> warnings(String role, Class<?> operator) {
        return AggregatedRoleWarnings.find(
                Map.of(
                        "files/rbac/aggregated.yaml",
                        role + ": [webpages.example.com]",
                        "files/crds/webpages.example.com.yaml",
                        ""),
                List.of(operator));
    }
}

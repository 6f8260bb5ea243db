package io.davit.generator.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.rbac.PermissionAdvisor.Caller;
import io.davit.generator.rbac.PermissionAdvisor.DeniedRequest;
import io.davit.generator.samples.certificate.Certificate;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;

class PermissionAdvisorTest {

    @Operator
    static class Shops {
        @Related
        Ref<Secret> issuer(Certificate certificate) {
            return Ref.to("ca");
        }

        @Desired(keep = true)
        ConfigMap settings(Certificate certificate) {
            return new ConfigMap();
        }
    }

    private static String adviceFor(DeniedRequest deniedRequest) {
        return PermissionAdvisor.forClasses(List.of(Shops.class)).adviceFor(deniedRequest);
    }

    @Test
    void suggestsDesiredMethodOrRbacRuleForUndeclaredKind() {
        assertThat(adviceFor(new DeniedRequest(
                        List.of("create", "patch"), "networking.k8s.io", "ingresses", "", false, null)))
                .isEqualTo("Shops may not create or patch ingresses: no method returns them;"
                        + " return them from a @Desired method, or add @RbacRule(apiGroups = \"networking.k8s.io\","
                        + " resources = \"ingresses\", verbs = {\"create\", \"patch\"}) to Shops");
    }

    @Test
    void explainsWhyADeclaredKindLacksThePermission() {
        assertThat(adviceFor(new DeniedRequest(List.of("patch"), "", "secrets", "", false, null)))
                .startsWith("Shops may not patch secrets: Shops.issuer only references them;");
        assertThat(adviceFor(new DeniedRequest(List.of("delete"), "", "configmaps", "", false, null)))
                .startsWith("Shops may not delete configmaps: Shops.settings keeps them; remove keep = true");
        assertThat(adviceFor(new DeniedRequest(List.of("list"), "", "secrets", "", true, null)))
                .startsWith("Shops may not list secrets outside of the watched namespaces: Shops.issuer covers only")
                .contains("set anyNamespace = true", "verbs = \"list\", allNamespaces = true)");
    }

    @Test
    void advisesOnPermissionsThatCannotBeInferred() {
        Caller logs = Caller.of(PermissionAdvisorTest.class, "lambda$read$0", "PermissionAdvisorTest.java:7");

        assertThat(adviceFor(new DeniedRequest(List.of("get"), "", "pods/log", "", false, logs)))
                .isEqualTo(
                        "PermissionAdvisorTest.read (PermissionAdvisorTest.java:7) may not get pods/log;"
                                + " if that is intended, add @RbacRule(resources = \"pods/log\", verbs = \"get\") to PermissionAdvisorTest");
        assertThat(adviceFor(new DeniedRequest(
                        List.of("bind"), "rbac.authorization.k8s.io", "clusterroles", "admin", true, null)))
                .isEqualTo("Shops may not bind clusterroles admin; if that is intended,"
                        + " add @RbacRule(apiGroups = \"rbac.authorization.k8s.io\", resources = \"clusterroles\","
                        + " resourceNames = \"admin\", verbs = \"bind\") to Shops");
    }
}

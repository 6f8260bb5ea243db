package io.davit.generator.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.davit.generator.Samples;
import io.davit.generator.samples.remote.RemotePages;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetPermissionsTest {

    @Operator
    @RbacRule(resources = "pods/log", verbs = "get")
    @RbacRule(
            apiGroups = "rbac.authorization.k8s.io",
            resources = "clusterroles",
            resourceNames = "view",
            verbs = "bind")
    static class KeptTenants {
        @TargetCluster
        String region(WebPage page) {
            return "eu";
        }

        @Desired(in = "region", keep = true)
        Namespace namespace(WebPage page) {
            return new Namespace();
        }

        @Desired(in = "region", keep = true, anyNamespace = true)
        RoleBinding viewers(WebPage page) {
            return new RoleBinding();
        }
    }

    private static List<String> describe(List<Permission> permissions) {
        return permissions.stream()
                .map(each -> "%s %s%s %s"
                        .formatted(
                                each.scope(),
                                each.resource(),
                                each.names().isEmpty() ? "" : each.names(),
                                String.join(",", each.verbs())))
                .toList();
    }

    @RbacRule(resources = "pods/log", verbs = "get", inTargets = true)
    static class Logs {}

    @RbacRule(
            resources = "pods",
            verbs = {"get", "delete"},
            inTargets = true)
    static class Restarts {}

    @RbacRule(resources = "nodes", verbs = "get", inTargets = true)
    static class Nodes {}

    @Test
    void grantsADeclaredReadOnlyInTargets() {
        assertThat(describe(RbacGenerator.generateForTargets(List.of(RemotePages.class, Logs.class))))
                .contains("WATCHED pods/log get");
        assertThat(RbacGenerator.generate(List.of(Logs.class), warning -> {})).isEmpty();
    }

    @Test
    void rejectsADeclaredRuleThatNoClientCanUseInATarget() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RbacGenerator.generateForTargets(List.of(RemotePages.class, Restarts.class)))
                .withMessageContaining("Restarts: the @RbacRule for pods");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RbacGenerator.generateForTargets(List.of(RemotePages.class, Nodes.class)))
                .withMessageContaining("Nodes: the @RbacRule for nodes");
    }

    @Test
    void grantsInATargetOnlyWhatItsMethodsNeed() {
        assertThat(describe(RbacGenerator.generateForTargets(List.of(RemotePages.class))))
                .containsExactly(
                        "CLUSTER namespaces[kube-system] get",
                        "CLUSTER leases[davit-installations] get,create,patch",
                        "WATCHED configmaps list,watch",
                        "WATCHED events list",
                        "WATCHED namespaces create",
                        "WATCHED pods list",
                        "WATCHED services list,watch,delete",
                        "WATCHED deployments get,list,watch,create,patch,delete",
                        "WATCHED leases[davit-namespace] get,create,patch");
    }

    @Test
    void grantsNothingAtHomeForTheKindsInTargets() {
        assertThat(describe(RbacGenerator.generate(List.of(RemotePages.class), warning -> {})))
                .containsExactlyInAnyOrder(
                        "OWN leases[davit-targets] get,create,patch",
                        "WATCHED controllerrevisions get,create",
                        "WATCHED namespaces get",
                        "WATCHED events create,patch",
                        "WATCHED secrets list,watch",
                        "WATCHED webpages list,watch,patch",
                        "WATCHED webpages/status patch");
    }

    @Test
    void letsAnOperatorWithoutAFinalizerRecordItsPlacement() {
        assertThat(describe(RbacGenerator.generate(List.of(KeptTenants.class), warning -> {})))
                .contains("WATCHED webpages list,watch,patch");
    }

    @Test
    void leavesEveryWriteToTheBindingsOfNamespaces() {
        assertThat(describe(RbacGenerator.generateForTargets(List.of(KeptTenants.class))))
                .containsExactly(
                        "CLUSTER namespaces list,watch",
                        "CLUSTER namespaces[kube-system] get",
                        "CLUSTER leases[davit-installations] get,create,patch",
                        "WATCHED namespaces get,create,patch",
                        "WATCHED clusterroles[view] bind",
                        "WATCHED rolebindings get,list,watch,create,patch");
    }

    @Operator
    static class Tenants {
        @TargetCluster
        String region(WebPage page) {
            return "eu";
        }

        @Desired(in = "region")
        Namespace namespace(WebPage page) {
            return new Namespace();
        }
    }

    @Test
    void letsANamespacedResourceDeleteNoNamespace() {
        assertThat(describe(RbacGenerator.generateForTargets(List.of(Tenants.class))))
                .contains("WATCHED namespaces get,create,patch");
    }

    @Test
    void hasNoRulesWithoutTargets() {
        assertThat(RbacGenerator.generateForTargets(Samples.WEBPAGE.classes())).isEmpty();
    }

    @Test
    void explainsThatAMethodInATargetGrantsNothingAtHome() {
        var denied = new PermissionAdvisor.DeniedRequest(List.of("create"), "apps", "deployments", "", false, null);

        assertThat(PermissionAdvisor.forClasses(List.of(RemotePages.class)).adviceFor(denied))
                .contains("apply only to targets");
    }
}

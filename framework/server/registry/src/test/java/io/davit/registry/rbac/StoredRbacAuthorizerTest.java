package io.davit.registry.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.rbac.Action;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.WriteOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Permissions from stored roles and bindings, and the writes that they prevent. */
class StoredRbacAuthorizerTest {

    private static final Caller JANE = Caller.of("jane", "system:authenticated");

    private final TestRegistry localRegistry = new TestRegistry();

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void grantsPermissionsOnlyWhileRoleBindingExists() {
        assertThat(isAllowed(JANE, "get", "", "pods", "default")).isFalse();
        create("roles", "default", "reader", "'rules':[{'apiGroups':[''],'resources':['pods'],'verbs':['get']}]");
        create(
                "rolebindings",
                "default",
                "jane",
                "'roleRef':{'kind':'Role','name':'reader'},'subjects':[{'kind':'User','name':'jane'}]");
        assertThat(isAllowed(JANE, "get", "", "pods", "default")).isTrue();
        assertThat(isAllowed(JANE, "get", "", "pods", "kube-system")).isFalse();

        localRegistry.patch(resourceTarget("roles", "default", "reader"), "{'rules':[]}");
        assertThat(isAllowed(JANE, "get", "", "pods", "default")).isFalse();
        localRegistry.delete(resourceTarget("rolebindings", "default", "jane"));
        assertThat(isAllowed(JANE, "get", "", "pods", "default")).isFalse();
    }

    @Test
    void controllersAreAuthorizedFromStartup() {
        Caller namespaces = Caller.serviceAccount("kube-system", "namespace-controller");

        assertThat(isAllowed(namespaces, "update", "", "namespaces/finalize", ""))
                .isTrue();
        assertThat(isAllowed(namespaces, "deletecollection", "example.io", "boats", "default"))
                .isTrue();
        assertThat(isAllowed(namespaces, "create", "", "pods", "default")).isFalse();
        assertThat(isAllowed(Caller.serviceAccount("default", "namespace-controller"), "update", "", "namespaces", ""))
                .isFalse();
    }

    @Test
    void preventsPrivilegeEscalation() {
        assertThatThrownBy(() -> create(
                        "roles",
                        "default",
                        "more",
                        "'rules':[{'apiGroups':[''],'resources':['secrets'],'verbs':['get']}]",
                        JANE))
                .hasMessage("roles.rbac.authorization.k8s.io \"more\" is forbidden: user \"jane\""
                        + " (groups=[\"system:authenticated\"]) is attempting to grant RBAC permissions not currently"
                        + " held:\n{APIGroups:[\"\"], Resources:[\"secrets\"], Verbs:[\"get\"]}");
        assertThatThrownBy(() -> create(
                        "clusterrolebindings",
                        "",
                        "root",
                        "'roleRef':{'kind':'ClusterRole','name':'cluster-admin'},'subjects':[{'kind':'User','name':'jane'}]",
                        JANE))
                .hasMessageContaining("{APIGroups:[\"*\"], Resources:[\"*\"], Verbs:[\"*\"]}");
    }

    @Test
    void createOnUpdateRequiresCreatePermission() {
        assertThatThrownBy(() -> create("leases", "default", "l", "'spec':{}", JANE))
                .hasMessage("leases.coordination.k8s.io \"l\" is forbidden: User \"jane\" cannot create resource"
                        + " \"leases\" in API group \"coordination.k8s.io\" in the namespace \"default\"");
    }

    private boolean isAllowed(
            Caller caller, String verb, String group, String resourceAndSubresource, String namespace) {
        String[] resource = resourceAndSubresource.split("/", 2);
        return localRegistry
                .registry()
                .authorizer()
                .decide(
                        caller,
                        new Action.OnResource(
                                verb, group, resource[0], resource.length > 1 ? resource[1] : "", namespace, ""))
                .allowed();
    }

    private void create(String resource, String namespace, String name, String fields) {
        create(resource, namespace, name, fields, Caller.SYSTEM);
    }

    private void create(String resource, String namespace, String name, String fields, Caller caller) {
        ResourceTarget target = resourceTarget(resource, namespace, name);
        String json = "{'apiVersion':'" + target.servedVersion().definition().groupVersion() + "','kind':'"
                + target.servedVersion().definition().kind().kind() + "','metadata':{'name':'" + name + "'}," + fields
                + "}";
        localRegistry.create(target, json, new WriteOptions(false, FieldValidation.WARN, "", caller, warning -> {}));
    }

    private ResourceTarget resourceTarget(String resource, String namespace, String name) {
        String group = resource.equals("leases") ? "coordination.k8s.io" : "rbac.authorization.k8s.io";
        return localRegistry.target(group + "/v1/" + resource, namespace, name);
    }
}

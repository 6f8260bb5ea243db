package io.davit.registry.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.TestRegistry;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnerReferencesPermissionEnforcementTest {

    private static final Caller JANE = Caller.of("jane", "system:authenticated");
    private static final String OWNED_OBJECT_TEMPLATE =
            "{'metadata':{'name':'%s','ownerReferences':[{'apiVersion':'v1','kind':'Secret','name':'owner','uid':'u'%s}]}}";

    private final TestRegistry localRegistry = new TestRegistry();

    @BeforeEach
    void enablePlugin() {
        grantRule("creating", "{'apiGroups':[''],'resources':['configmaps'],'verbs':['create','patch']}");
        localRegistry.registry().enableAdmission("OwnerReferencesPermissionEnforcement");
    }

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void blockOwnerDeletionRequiresFinalizersPermission() {
        assertThat(createOwnedConfigMap("free", "")).isNotNull();
        assertThatThrownBy(() -> createOwnedConfigMap("blocking", ",'blockOwnerDeletion':true"))
                .hasMessageContaining(
                        "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't"
                                + " set finalizers on");

        grantRule("finalizing", "{'apiGroups':[''],'resources':['secrets/finalizers'],'verbs':['update']}");
        assertThat(createOwnedConfigMap("blocking", ",'blockOwnerDeletion':true"))
                .isNotNull();
    }

    @Test
    void settingAnOwnerRequiresDeletePermission() {
        localRegistry.create(configMapTarget("plain"), "{'metadata':{'name':'plain'}}");
        assertThatThrownBy(() -> localRegistry.patch(
                        configMapTarget("plain"),
                        OWNED_OBJECT_TEMPLATE.formatted("plain", ""),
                        Precondition.NONE,
                        optionsFor(JANE)))
                .hasMessageContaining("cannot set an ownerRef on a resource you can't delete");
    }

    /** Grants Jane a cluster-wide rule. */
    private void grantRule(String name, String rule) {
        String rbac = "rbac.authorization.k8s.io/v1/";
        localRegistry.create(
                localRegistry.target(rbac + "clusterroles", "", name),
                "{'metadata':{'name':'" + name + "'},'rules':[" + rule + "]}");
        localRegistry.create(localRegistry.target(rbac + "clusterrolebindings", "", name), """
                {'metadata':{'name':'%s'},'subjects':[{'kind':'User','name':'jane'}],
                 'roleRef':{'kind':'ClusterRole','name':'%s'}}""".formatted(name, name));
    }

    private Object createOwnedConfigMap(String name, String more) {
        return localRegistry.create(
                configMapTarget(name), OWNED_OBJECT_TEMPLATE.formatted(name, more), optionsFor(JANE));
    }

    private ResourceTarget configMapTarget(String name) {
        return localRegistry.target("v1/configmaps", "default", name);
    }

    private static WriteOptions optionsFor(Caller caller) {
        return new WriteOptions(false, FieldValidation.WARN, "", caller, warning -> {});
    }
}

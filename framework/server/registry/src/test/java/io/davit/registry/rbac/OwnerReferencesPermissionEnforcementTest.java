package io.davit.registry.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.LocalRegistry;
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
    private static final String OWNED =
            "{'metadata':{'name':'%s','ownerReferences':[{'apiVersion':'v1','kind':'Secret','name':'owner','uid':'u'%s}]}}";

    private final LocalRegistry local = new LocalRegistry();

    @BeforeEach
    void enable() {
        allow("creating", "{'apiGroups':[''],'resources':['configmaps'],'verbs':['create','patch']}");
        local.registry().enableAdmission("OwnerReferencesPermissionEnforcement");
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void blockOwnerDeletionRequiresFinalizersPermission() {
        assertThat(create("free", "")).isNotNull();
        assertThatThrownBy(() -> create("blocking", ",'blockOwnerDeletion':true"))
                .hasMessageContaining(
                        "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't"
                                + " set finalizers on");

        allow("finalizing", "{'apiGroups':[''],'resources':['secrets/finalizers'],'verbs':['update']}");
        assertThat(create("blocking", ",'blockOwnerDeletion':true")).isNotNull();
    }

    @Test
    void settingAnOwnerRequiresDeletePermission() {
        local.create(map("plain"), "{'metadata':{'name':'plain'}}");
        assertThatThrownBy(() -> local.patch(map("plain"), OWNED.formatted("plain", ""), Precondition.NONE, by(JANE)))
                .hasMessageContaining("cannot set an ownerRef on a resource you can't delete");
    }

    /** Gives Jane a rule everywhere. */
    private void allow(String name, String rule) {
        String rbac = "rbac.authorization.k8s.io/v1/";
        local.create(
                local.target(rbac + "clusterroles", "", name),
                "{'metadata':{'name':'" + name + "'},'rules':[" + rule + "]}");
        local.create(local.target(rbac + "clusterrolebindings", "", name), """
                {'metadata':{'name':'%s'},'subjects':[{'kind':'User','name':'jane'}],
                 'roleRef':{'kind':'ClusterRole','name':'%s'}}""".formatted(name, name));
    }

    private Object create(String name, String more) {
        return local.create(map(name), OWNED.formatted(name, more), by(JANE));
    }

    private ResourceTarget map(String name) {
        return local.target("v1/configmaps", "default", name);
    }

    private static WriteOptions by(Caller caller) {
        return new WriteOptions(false, FieldValidation.WARN, "", caller, warning -> {});
    }
}

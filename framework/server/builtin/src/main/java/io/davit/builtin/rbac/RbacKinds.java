package io.davit.builtin.rbac;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Role, ClusterRole, RoleBinding and ClusterRoleBinding. */
public final class RbacKinds {

    private RbacKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "clusterrolebindings")
                        .columns(RoleBindingColumns::bindings)
                        .createdByPut()
                        .metadataChecks(2, 1, 2)
                        .rules(new RoleBindingStrategy(false)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "ClusterRole", "clusterroles")
                        .createdByPut()
                        .metadataChecks(2, 1, 2)
                        .rules(new RoleStrategy(false)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings")
                        .namespaced()
                        .columns(RoleBindingColumns::bindings)
                        .createdByPut()
                        .metadataChecks(2, 1, 2)
                        .rules(new RoleBindingStrategy(true)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "Role", "roles")
                        .namespaced()
                        .createdByPut()
                        .metadataChecks(2, 1, 2)
                        .rules(new RoleStrategy(true)));
    }
}

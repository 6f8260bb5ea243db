package io.davit.builtin.rbac;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Role, ClusterRole, RoleBinding and ClusterRoleBinding. */
public final class RbacKinds {

    private RbacKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "clusterrolebindings")
                        .columns(RoleBindingColumns::forBindings)
                        .allowCreateOnUpdate()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new RoleBindingStrategy(false)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "ClusterRole", "clusterroles")
                        .allowCreateOnUpdate()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new RoleStrategy(false)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings")
                        .namespaced()
                        .columns(RoleBindingColumns::forBindings)
                        .allowCreateOnUpdate()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new RoleBindingStrategy(true)),
                BuiltInKind.of("rbac.authorization.k8s.io/v1", "Role", "roles")
                        .namespaced()
                        .allowCreateOnUpdate()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new RoleStrategy(true)));
    }
}

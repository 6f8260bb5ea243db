package io.davit.generator.rbac;

/** The scope in which a permission is needed. */
public enum PermissionScope {
    /** Cluster-wide: for cluster-scoped objects and for objects in any namespace. */
    CLUSTER,

    /** In the namespaces that the operator watches. */
    WATCHED,
    /** In the namespace in which the operator is installed. */
    OWN
}

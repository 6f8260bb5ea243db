package io.davit.generator.rbac;

/** Where a right is needed. */
public enum Scope {
    /** In the whole cluster: for objects without a namespace, and for those of any. */
    CLUSTER,

    /** In the namespaces that the operator watches. */
    WATCHED
}

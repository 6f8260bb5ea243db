package io.davit.test;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import org.jspecify.annotations.Nullable;

/**
 * A reference to an object, which need not exist.
 *
 * @param namespace null for cluster-scoped kinds
 */
record ObjectRef(String apiVersion, String kind, @Nullable String namespace, String name) {

    static ObjectRef of(Class<? extends HasMetadata> kind, String namespace, String name) {
        return new ObjectRef(
                HasMetadata.getApiVersion(kind),
                HasMetadata.getKind(kind),
                Namespaced.class.isAssignableFrom(kind) ? namespace : null,
                name);
    }

    /** Returns the reference to an object that was read or applied. */
    static ObjectRef of(HasMetadata object) {
        return new ObjectRef(
                object.getApiVersion(),
                object.getKind(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }

    boolean hasKind(Class<? extends HasMetadata> type) {
        return apiVersion.equals(HasMetadata.getApiVersion(type)) && kind.equals(HasMetadata.getKind(type));
    }

    /** Returns whether the kind is a custom resource. Built-in groups have no dot, or end with {@code .k8s.io}. */
    boolean isCustomResource() {
        String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
        return group.contains(".") && !group.endsWith(".k8s.io");
    }

    /** Returns the kind and name, such as {@code WebPage hello}. */
    @Override
    public String toString() {
        return kind + " " + name;
    }
}

package io.davit.rbac;

import io.davit.model.GroupResource;

/** The attributes of a request to authorize. */
public sealed interface Action {

    /**
     * Returns the verb, such as {@code get}, {@code list} or {@code create}. For a non-resource URL, it is the
     * lowercase HTTP method.
     */
    String verb();

    /** Returns a copy with another verb. */
    Action withVerb(String other);

    /**
     * A resource request. Attributes that do not apply are empty.
     *
     * @param namespace empty for a cluster-scoped resource and for all namespaces
     * @param name empty for a collection, and for an object whose name is not known yet
     * @param version the request's API version, which RBAC ignores
     * @param fieldSelector the raw field selector of a list, watch or deletecollection request
     * @param labelSelector the raw label selector of such a request
     */
    record OnResource(
            String verb,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String version,
            String fieldSelector,
            String labelSelector)
            implements Action {

        public OnResource(
                String verb, String group, String resource, String subresource, String namespace, String name) {
            this(verb, group, resource, subresource, namespace, name, "", "", "");
        }

        @Override
        public OnResource withVerb(String other) {
            return new OnResource(
                    other, group, resource, subresource, namespace, name, version, fieldSelector, labelSelector);
        }

        public GroupResource groupResource() {
            return new GroupResource(group, resource);
        }

        /** Returns the resource as written in rules, such as {@code pods} or {@code pods/log}. */
        String combinedResource() {
            return subresource.isEmpty() ? resource : resource + "/" + subresource;
        }
    }

    /** A non-resource request, such as for {@code /healthz}. */
    record OnPath(String verb, String path) implements Action {

        @Override
        public OnPath withVerb(String other) {
            return new OnPath(other, path);
        }
    }
}

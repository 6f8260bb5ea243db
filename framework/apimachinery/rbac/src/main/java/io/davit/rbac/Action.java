package io.davit.rbac;

import io.davit.model.GroupResource;

/** What somebody wants to do. */
public sealed interface Action {

    /** Such as {@code get}, {@code list} or {@code create}; of a path the HTTP method in lower case. */
    String verb();

    /** Something else with the same. */
    Action withVerb(String other);

    /**
     * Something with a resource. What it is not about is empty.
     *
     * @param namespace empty for a cluster-scoped resource, and for all namespaces at once
     * @param name empty for a whole collection, and for an object whose name is not known yet
     * @param version the API version that the request speaks; roles don't tell versions apart
     * @param fieldSelector what a list, a watch or the deletion of a collection is limited to, as the request says it
     * @param labelSelector the same by labels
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

        /** As rules name it: {@code pods}, or {@code pods/log}. */
        String inRules() {
            return subresource.isEmpty() ? resource : resource + "/" + subresource;
        }
    }

    /** A request for a path that is no resource, such as {@code /healthz}. */
    record OnPath(String verb, String path) implements Action {

        @Override
        public OnPath withVerb(String other) {
            return new OnPath(other, path);
        }
    }
}

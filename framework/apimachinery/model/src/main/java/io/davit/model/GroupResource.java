package io.davit.model;

/** An API group and a resource name, without a version. */
public record GroupResource(String group, String resource) {

    /** Returns the form used in messages, such as {@code pods} or {@code deployments.apps}. */
    @Override
    public String toString() {
        return group.isEmpty() ? resource : resource + "." + group;
    }
}

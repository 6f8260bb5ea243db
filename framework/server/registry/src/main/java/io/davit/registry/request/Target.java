package io.davit.registry.request;

import io.davit.model.GroupResource;
import io.davit.registry.resource.ServedVersion;

/** The target of a request: a served resource, and a namespace, name and subresource that are empty if absent. */
public record Target(ServedVersion served, String namespace, String name, String subresource) {

    public static Target of(ServedVersion served, String namespace, String name) {
        return new Target(served, namespace, name, "");
    }

    public String key() {
        return served.stored().key(namespace, name);
    }

    public GroupResource groupResource() {
        return served.groupResource();
    }

    public Target named(String otherName) {
        return new Target(served, namespace, otherName, subresource);
    }
}

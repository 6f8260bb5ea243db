package io.davit.registry.request;

import io.davit.model.GroupResource;
import io.davit.registry.resource.ServedVersion;

/** The target of a request: a served resource, and a namespace, name and subresource that are empty if absent. */
public record ResourceTarget(ServedVersion served, String namespace, String name, String subresource) {

    public static ResourceTarget of(ServedVersion served, String namespace, String name) {
        return new ResourceTarget(served, namespace, name, "");
    }

    public String key() {
        return served.stored().key(namespace, name);
    }

    public GroupResource groupResource() {
        return served.groupResource();
    }

    public ResourceTarget named(String otherName) {
        return new ResourceTarget(served, namespace, otherName, subresource);
    }
}

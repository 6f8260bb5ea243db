package io.davit.registry.request;

import io.davit.model.GroupResource;
import io.davit.registry.resource.ServedVersion;

/** The target of a request: a served resource, and a namespace, name and subresource that are empty if absent. */
public record ResourceTarget(ServedVersion servedVersion, String namespace, String name, String subresource) {

    public static ResourceTarget of(ServedVersion servedVersion, String namespace, String name) {
        return new ResourceTarget(servedVersion, namespace, name, "");
    }

    public String key() {
        return servedVersion.storage().key(namespace, name);
    }

    public GroupResource groupResource() {
        return servedVersion.groupResource();
    }

    public ResourceTarget withName(String otherName) {
        return new ResourceTarget(servedVersion, namespace, otherName, subresource);
    }
}

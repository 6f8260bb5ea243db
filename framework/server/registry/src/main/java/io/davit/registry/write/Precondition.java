package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/** The preconditions of a write. An empty string is not checked. */
public record Precondition(String uid, String resourceVersion) {

    public static final Precondition NONE = new Precondition("", "");

    /** Throws a conflict if a precondition fails. The message names the kind, as in upstream. */
    public void check(ObjectNode existing, GroupVersionKind kind, String name) {
        Meta meta = Meta.of(existing);
        if (!uid.isEmpty() && !uid.equals(meta.uid())) {
            throw conflict(kind, name, "UID", uid, meta.uid(), "deleted and then recreated");
        }
        if (!resourceVersion.isEmpty() && !resourceVersion.equals(meta.resourceVersion())) {
            throw conflict(kind, name, "ResourceVersion", resourceVersion, meta.resourceVersion(), "modified");
        }
    }

    /** Checks the UID for kinds with their own deletion logic, which use a different message. */
    void checkUid(ObjectNode existing, GroupResource resource, String name) {
        String actual = Meta.of(existing).uid();
        if (!uid.isEmpty() && !uid.equals(actual)) {
            throw ApiException.conflict(
                    resource,
                    name,
                    "Precondition failed: UID in precondition: " + uid + ", UID in object meta: " + actual);
        }
    }

    private static ApiException conflict(
            GroupVersionKind kind,
            String name,
            String description,
            String expected,
            String actual,
            String explanation) {
        return ApiException.conflict(
                new GroupResource(kind.group(), kind.kind()),
                name,
                "the " + description + " in the precondition (" + expected + ") does not match the " + description
                        + " in record (" + actual + "). The object might have been " + explanation);
    }
}

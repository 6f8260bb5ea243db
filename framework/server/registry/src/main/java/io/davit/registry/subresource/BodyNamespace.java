package io.davit.registry.subresource;

import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.request.ResourceTarget;
import tools.jackson.databind.node.ObjectNode;

/** Checks the namespace in the body of a subresource request. */
final class BodyNamespace {

    private BodyNamespace() {}

    /** The body may omit its namespace. That of a cluster-scoped object is ignored. */
    static void requireMatchesUrl(ResourceTarget target, ObjectNode body) {
        String namespace = Meta.of(body).namespace();
        if (!namespace.isEmpty() && !target.namespace().isEmpty() && !namespace.equals(target.namespace())) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
    }
}

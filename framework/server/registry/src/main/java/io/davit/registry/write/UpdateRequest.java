package io.davit.registry.write;

import io.davit.registry.request.ResourceTarget;
import org.jspecify.annotations.Nullable;

/**
 * A request to update an existing object.
 *
 * @param change computes the new object from the current one; called again after a conflict
 * @param precondition the preconditions on the current object
 * @param put whether the client sent the whole object, in which case its UID is a precondition and it may be created
 * @param facet the subresource view that admission sees; null for the object itself
 */
record UpdateRequest(
        ResourceTarget target,
        ObjectUpdater change,
        Precondition precondition,
        boolean put,
        @Nullable SubresourceView facet,
        WriteOptions options) {}

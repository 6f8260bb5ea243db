package io.davit.registry.write;

import io.davit.registry.request.ResourceTarget;
import org.jspecify.annotations.Nullable;

/**
 * A request to update an existing object.
 *
 * @param updater computes the new object from the current one; called again after a conflict
 * @param precondition the preconditions on the current object
 * @param isPut whether the client sent the whole object, in which case its UID is a precondition and it may be created
 * @param subresourceView the subresource view that admission sees; null for the object itself
 */
record UpdateRequest(
        ResourceTarget target,
        ObjectUpdater updater,
        Precondition precondition,
        boolean isPut,
        @Nullable SubresourceView subresourceView,
        WriteOptions options) {}

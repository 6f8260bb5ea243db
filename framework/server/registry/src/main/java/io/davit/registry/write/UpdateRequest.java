package io.davit.registry.write;

import io.davit.registry.request.Target;
import org.jspecify.annotations.Nullable;

/**
 * What a client wants done to an object that is there.
 *
 * @param change computes the new object from the present one; it is called again after a lost race
 * @param precondition what the present object must be
 * @param put whether the whole object comes from the client: then its uid is a precondition, and it may be created
 * @param facet what admission sees instead of the object; null when it sees that
 */
record UpdateRequest(
        Target target,
        Change change,
        Precondition precondition,
        boolean put,
        @Nullable Facet facet,
        WriteOptions options) {}

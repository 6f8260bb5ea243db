package io.davit.registry.write;

import org.jspecify.annotations.Nullable;

/**
 * The result of a delete.
 *
 * @param json the object in the served version, if it is still terminating or its kind returns it; null if the response
 *     is a Status
 * @param removed whether the object was removed from the store
 */
public record DeleteResult(String name, String uid, byte @Nullable [] json, boolean removed) {}

package io.davit.operator.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/**
 * An informer event.
 *
 * @param before null if the object was added
 * @param after null if the object was deleted
 */
public record ObjectChange<T extends HasMetadata>(
        @Nullable T before, @Nullable T after) {

    /** The object, in its last known state. */
    public T object() {
        T existing = after != null ? after : before;
        if (existing == null) {
            throw new IllegalStateException("a change must have an old or a new object");
        }
        return existing;
    }

    /** Describes the change for a message, such as {@code was deleted}. */
    public String verb() {
        return before == null ? "was added" : after == null ? "was deleted" : "changed";
    }
}

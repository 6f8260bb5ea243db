package io.davit.cel;

import org.jspecify.annotations.Nullable;

/** An object whose fields are computed lazily, such as a policy's {@code variables}. */
@FunctionalInterface
public interface Fields {

    /**
     * Returns the field, or null if it does not exist. The value is JSON, a {@link Value}, an {@link Outcome} (whose
     * error becomes the field's), or anything else that a variable may be. Called on every access.
     */
    @Nullable
    Object field(String name);
}

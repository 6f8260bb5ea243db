package io.davit.registry.write;

import org.jspecify.annotations.Nullable;

/**
 * The options of a DELETE request.
 *
 * @param gracePeriodSeconds null when the request says nothing
 * @param propagation null when the request says nothing
 */
public record DeleteRequest(
        @Nullable Long gracePeriodSeconds, @Nullable Propagation propagation, Precondition precondition) {

    public static final DeleteRequest PLAIN = new DeleteRequest(null, null, Precondition.NONE);

    /** What happens to the objects that the deleted one owns. */
    public enum Propagation {
        ORPHAN,
        BACKGROUND,
        FOREGROUND
    }
}

package io.davit.registry.write;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a DELETE request.
 *
 * @param gracePeriodSeconds null if unset
 * @param propagation null if unset
 */
public record DeleteRequest(
        @Nullable Long gracePeriodSeconds, @Nullable Propagation propagation, Precondition precondition) {

    public static final DeleteRequest DEFAULT = new DeleteRequest(null, null, Precondition.NONE);

    /** Validates the {@code propagationPolicy} of DeleteOptions, which is null if they have none. */
    public static void validatePropagation(@Nullable String policy, boolean hasOrphanDependents, FieldErrors errors) {
        FieldPath path = FieldPath.of("propagationPolicy");
        if (policy != null && hasOrphanDependents) {
            errors.invalid(path, policy, "orphanDependents and deletionPropagation cannot be both set");
        }
        if (policy != null && !List.of("Foreground", "Background", "Orphan").contains(policy)) {
            errors.notSupported(path, policy, List.of("Foreground", "Background", "Orphan", "nil"));
        }
    }

    /** The propagation policy for the deleted object's dependents. */
    public enum Propagation {
        ORPHAN,
        BACKGROUND,
        FOREGROUND
    }
}

package io.davit.repository.run;

import java.time.Instant;
import java.util.List;

/**
 * The result of restoring a run for a test.
 *
 * @param passed whether the run is intact and can be restored, except for the unrestorable objects
 * @param compared how many objects and streams were compared
 * @param message what differed, or what was compared
 * @param unrestorable how many objects could not be recreated
 * @param unrestorableObjects the first of them
 */
public record Verification(
        Instant time,
        boolean passed,
        long compared,
        String message,
        long unrestorable,
        List<Unrestorable> unrestorableObjects) {

    /** One without unrestorable objects. */
    public Verification(Instant time, boolean passed, long compared, String message) {
        this(time, passed, compared, message, 0, List.of());
    }

    /**
     * An object that is intact in the run, but that an API server rejected or changed.
     *
     * @param object such as {@code deployments.apps/shop/web}
     */
    public record Unrestorable(String object, String cause) {}
}

package io.davit.repository.run;

import java.time.Instant;
import java.util.List;

/**
 * The result of a test restore of a run.
 *
 * @param passed whether the run is intact and can be restored, except for the unrestorable objects
 * @param comparedCount the number of objects and streams that were compared
 * @param message the differences, or a summary of what was compared
 * @param unrestorableCount the number of objects that could not be recreated
 * @param unrestorableObjects the first few of them
 */
public record Verification(
        Instant time,
        boolean passed,
        long comparedCount,
        String message,
        long unrestorableCount,
        List<Unrestorable> unrestorableObjects) {

    /** Creates a result without unrestorable objects. */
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

package io.davit.repository.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a test restore of a run.
 *
 * @param passed whether the run is intact and can be restored, except for the unrestorable objects
 * @param comparedCount the number of objects and streams that were compared
 * @param message the differences, or a summary of what was compared
 * @param unrestorableCount the number of objects that could not be recreated
 * @param unrestorableObjects the first few of them
 * @param damage set if the run has failed because stored files are lost or corrupt
 */
public record Verification(
        Instant time,
        boolean passed,
        long comparedCount,
        String message,
        long unrestorableCount,
        List<Unrestorable> unrestorableObjects,
        Optional<Damage> damage) {

    /** Creates the result of a test restore. */
    public Verification(
            Instant time,
            boolean passed,
            long compared,
            String message,
            long unrestorableCount,
            List<Unrestorable> unrestorableObjects) {
        this(time, passed, compared, message, unrestorableCount, unrestorableObjects, Optional.empty());
    }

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

    /**
     * The parts of a run that need a lost or corrupt file.
     *
     * @param entries whether its objects, dumps or archives do, without which no volume can be found
     * @param volumes as {@code NAMESPACE/PVC}
     * @param passedMessage the message of the verification that the run had passed before, if any
     */
    public record Damage(boolean entries, Set<String> volumes, Optional<String> passedMessage) {

        boolean includes(Damage other) {
            return (entries || !other.entries) && volumes.containsAll(other.volumes);
        }
    }
}

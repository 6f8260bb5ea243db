package io.davit.locations.location;

import io.davit.crds.backup.StorageStatus;
import io.davit.locations.health.LossDetector;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the objects of a cluster say about the runs of one series.
 *
 * @param objectUid returns the UID of the BackupRun or EtcdSnapshot that has written a run; empty if it had none
 * @param objects the UIDs of those that exist, listed after the runs
 * @param checkedUntil the completion of the newest run at the last check; empty if the location has not been checked
 */
public record KnownRuns(Function<Run, String> objectUid, Set<String> objects, Optional<Instant> checkedUntil) {

    /** @param storage from the status of the Backup or schedule, which is written only after a check */
    public static KnownRuns of(
            Function<Run, String> objectUid,
            Set<String> objects,
            @Nullable StorageStatus storage,
            Repository repository) {
        return new KnownRuns(
                objectUid,
                objects,
                Optional.ofNullable(storage)
                        .filter(each -> each.locationId().equals(LossDetector.locationId(repository)))
                        .map(each -> Objects.requireNonNullElse(each.lastStoredTime(), Instant.MIN)));
    }

    public boolean hasObject(Run run) {
        return objects.contains(objectUid.apply(run));
    }

    /** Returns whether the cluster would know of the run if it had started it, and does not. */
    boolean wasStartedElsewhere(Run run, StartedRuns started) {
        String uid = objectUid.apply(run);
        return !uid.isEmpty()
                && !hasObject(run)
                && !started.contains(uid)
                && checkedUntil
                        .map(run.completed()::isAfter)
                        .or(() -> started.completeAfter().map(run.started()::isAfter))
                        .orElse(false);
    }
}

package io.davit.backup;

import io.davit.copies.RestartCounter;
import io.davit.crds.backup.BackupRun;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/** Reconciles BackupRuns: takes the backup and verifies it with a test restore. */
@Operator
public final class BackupRunController {

    private final BackupTask backupTask;
    private final BackupMetrics meters;

    BackupRunController(BackupTask backupTask, BackupMetrics meters) {
        this.backupTask = backupTask;
        this.meters = meters;
    }

    @External(keep = true, every = "1d")
    BackupRun.Status copy(BackupRun run, Progress<BackupRun.Status> progress) {
        BackupRun.Status status = backupTask.copy(run, progress::report);
        if (!RunStatus.hasEnded(run)) {
            meters.ended(run, status);
        }
        return status;
    }

    /**
     * Prevents a failed run from becoming {@code Ready}. The condition's message starts with the name of this method.
     */
    @External(keep = true, every = "1d")
    void failed(BackupRun run, BackupRun.Status copy) {
        if (copy.failure() != null) {
            throw new Stalled(copy.failure().reason(), copy.failure().message());
        }
        if (copy.verification() != null && !copy.verification().passed()) {
            throw new Stalled("Different", copy.verification().message());
        }
    }

    /** Adds a note about operator restarts to the message of {@code Ready}. Reports no separate condition. */
    @Reported
    Optional<Condition> restarted(BackupRun run, Optional<BackupRun.Status> copy) {
        Optional<Integer> restarts = copy.filter(status -> status.completionTime() == null && status.failure() == null)
                .map(BackupRun.Status::restarts);
        if (restarts.isPresent()) {
            throw RestartCounter.notice(restarts.get());
        }
        return Optional.empty();
    }

    @Reported
    Optional<BackupRun.Status> status(BackupRun run, Optional<BackupRun.Status> copy) {
        return copy;
    }

    @Reported
    Condition verified(BackupRun run, Optional<BackupRun.Status> copy) {
        return RunStatus.verified(copy.orElse(run.getStatus()));
    }
}

package io.davit.backup;

import io.davit.crds.backup.BackupRun;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/** Reconciles BackupRuns: takes the backup and verifies it with a test restore. */
@Operator
public final class BackupRunController {

    private final BackupTask backupTask;
    private final BackupMetrics metrics;

    BackupRunController(BackupTask backupTask, BackupMetrics metrics) {
        this.backupTask = backupTask;
        this.metrics = metrics;
    }

    @Task
    BackupRun.Status copy(BackupRun run, TaskContext<BackupRun.Status> task) {
        return backupTask.execute(run, task);
    }

    @Ready
    boolean completed(BackupRun run, BackupRun.Status copy) {
        Condition verified = RunStatus.verifiedCondition(copy);
        if (verified.getStatus().equals("False")) {
            throw new Stalled(verified.getReason(), verified.getMessage());
        }
        return copy.completionTime() != null;
    }

    /** Reloads the status, because the backup may have been verified again. Retention also triggers this. */
    @External(keep = true, every = "1d", awaited = false)
    BackupRun.Status recheck(BackupRun run, BackupRun.Status copy, Progress<BackupRun.Status> background)
            throws InterruptedException {
        return backupTask.findStatusInRepository(run, copy).orElse(copy);
    }

    @Reported
    Optional<BackupRun.Status> status(
            BackupRun run, TaskState<BackupRun.Status> copy, Optional<BackupRun.Status> recheck) {
        Optional<BackupRun.Status> status = recheck.or(() -> RunStatus.of(copy));
        status.filter(each -> RunStatus.isFinished(each) && !RunStatus.isFinished(run))
                .ifPresent(each -> metrics.recordFinished(run, each));
        int restarts = Math.max(
                copy.failedAttempts(),
                copy.status().map(BackupRun.Status::restarts).orElse(0));
        return status.map(each -> each.withRestarts(restarts));
    }

    @Reported
    Condition verified(BackupRun run, TaskState<BackupRun.Status> copy, Optional<BackupRun.Status> recheck) {
        return RunStatus.verifiedCondition(recheck.or(() -> RunStatus.of(copy)).orElse(null));
    }
}

package io.davit.backup;

import io.davit.crds.backup.BackupRunDeletion;
import io.davit.locations.TaskRetries;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import java.time.InstantSource;
import java.util.Optional;

/** Reconciles BackupRunDeletions. */
@Operator
public final class BackupRunDeletionController {

    private final RunDeletionTask deletionTask;
    private final InstantSource clock;

    BackupRunDeletionController(RunDeletionTask deletionTask, InstantSource clock) {
        this.deletionTask = deletionTask;
        this.clock = clock;
    }

    @Task
    BackupRunDeletion.Status deletion(BackupRunDeletion request, TaskContext<BackupRunDeletion.Status> task) {
        TaskRetries<BackupRunDeletion.Status> retries = new TaskRetries<>(task, clock);
        return retries.run(request, () -> deletionTask.delete(request, retries::checkpoint));
    }

    @Ready
    boolean completed(BackupRunDeletion request, BackupRunDeletion.Status deletion) {
        if (deletion.failure() != null) {
            throw new Stalled(deletion.failure().reason(), deletion.failure().message());
        }
        return deletion.completionTime() != null;
    }

    @Reported
    Optional<BackupRunDeletion.Status> status(BackupRunDeletion request, TaskState<BackupRunDeletion.Status> deletion) {
        return TaskRetries.toStatusFailure(deletion)
                .filter(_ ->
                        deletion.status().map(BackupRunDeletion.Status::failure).isEmpty())
                .map(failure -> new BackupRunDeletion.Status(null, null, null, failure))
                .or(deletion::status);
    }
}

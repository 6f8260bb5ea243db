package io.davit.backup;

import io.davit.crds.backup.BackupRunDeletion;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import java.util.Optional;

/** Reconciles BackupRunDeletions. */
@Operator
public final class BackupRunDeletionController {

    private final RunDeletionTask task;

    BackupRunDeletionController(RunDeletionTask task) {
        this.task = task;
    }

    @External(keep = true, every = "1d")
    BackupRunDeletion.Status deletion(BackupRunDeletion request, Progress<BackupRunDeletion.Status> progress) {
        return task.delete(request);
    }

    /**
     * Prevents a failed deletion from becoming {@code Ready}. The condition's message starts with the name of this
     * method.
     */
    @External(keep = true, every = "1d")
    void failed(BackupRunDeletion request, BackupRunDeletion.Status deletion) {
        if (deletion.failure() != null) {
            throw new Stalled(deletion.failure().reason(), deletion.failure().message());
        }
    }

    @Reported
    Optional<BackupRunDeletion.Status> status(BackupRunDeletion request, Optional<BackupRunDeletion.Status> deletion) {
        return deletion;
    }
}

package io.davit.backup;

import io.davit.copies.RestartCounter;
import io.davit.crds.backup.Restore;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.Optional;

/** Reconciles Restores. */
@Operator
public final class RestoreController {

    private final RestoreTask restoreTask;

    RestoreController(RestoreTask restoreTask) {
        this.restoreTask = restoreTask;
    }

    @External(keep = true, every = "1d")
    Restore.Status restore(Restore restore, Progress<Restore.Status> progress) {
        return restoreTask.restore(restore, progress::report);
    }

    /**
     * Prevents a Restore with failures from becoming {@code Ready}. The condition's message starts with the name of
     * this method.
     */
    @External(keep = true, every = "1d")
    void failed(Restore resource, Restore.Status restore) {
        if (restore.failure() != null) {
            throw new Stalled(restore.failure().reason(), restore.failure().message());
        }
        if (restore.failed() != null && restore.failed() > 0) {
            throw new Stalled("Incomplete", RestoreTask.failures(restore));
        }
    }

    /** Adds a note about operator restarts to the message of {@code Ready}. Reports no separate condition. */
    @Reported
    Optional<Condition> restarted(Restore resource, Optional<Restore.Status> restore) {
        Optional<Integer> restarts = restore.filter(
                        status -> status.completionTime() == null && status.failure() == null)
                .map(Restore.Status::restarts);
        if (restarts.isPresent()) {
            throw RestartCounter.notice(restarts.get());
        }
        return Optional.empty();
    }

    /** Reports a condition only if there are warnings. */
    @Reported
    Optional<Condition> warning(Restore resource, Optional<Restore.Status> restore) {
        return restore.map(Restore.Status::warnings)
                .map(warnings -> new ConditionBuilder()
                        .withType("Warning")
                        .withStatus("True")
                        .withReason("NeedsAttention")
                        .withMessage(
                                warnings.getFirst() + (warnings.size() > 1 ? "; see status.warnings for more" : ""))
                        .build());
    }

    @Reported
    Optional<Restore.Status> status(Restore resource, Optional<Restore.Status> restore) {
        return restore;
    }
}

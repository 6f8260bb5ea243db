package io.davit.backup;

import io.davit.crds.backup.Restore;
import io.davit.locations.FailureCause;
import io.davit.locations.TaskRetries;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles Restores. */
@Operator
public final class RestoreController {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreController.class);

    private final RestoreTask restoreTask;

    private final RestoreHistory history;

    RestoreController(RestoreTask restoreTask, RestoreHistory history) {
        this.history = history;
        this.restoreTask = restoreTask;
    }

    @Task
    Restore.Status restore(Restore restore, TaskContext<Restore.Status> task) {
        return restoreTask.restore(restore, task);
    }

    @Ready
    boolean completed(Restore resource, Restore.Status restore) {
        RestoreTask.findFailure(restore).ifPresent(failure -> {
            throw failure;
        });
        return restore.completionTime() != null;
    }

    /** Records a Restore that an earlier release has run. A failure to do so does not change its result. */
    @External(keep = true, every = "1d", awaited = false)
    void history(Restore resource) {
        try {
            if (resource.getStatus() != null && resource.getStatus().completionTime() != null) {
                history.getOrCreateHistoryLease(resource);
            }
        } catch (KubernetesClientException e) {
            LOG.warn("Could not record {}: {}", Resources.describe(resource), FailureCause.describe(e));
        }
    }

    /** Reports a condition only if there are warnings. */
    @Reported
    Optional<Condition> warning(Restore resource, Optional<Restore.Status> restore) {
        return restore.map(Restore.Status::warnings)
                .filter(warnings -> !warnings.isEmpty())
                .map(warnings -> new ConditionBuilder()
                        .withType("Warning")
                        .withStatus("True")
                        .withReason("NeedsAttention")
                        .withMessage(
                                warnings.getFirst() + (warnings.size() > 1 ? "; see status.warnings for more" : ""))
                        .build());
    }

    @Reported
    Optional<Restore.Status> status(Restore resource, TaskState<Restore.Status> restore) {
        return restore.status()
                .filter(RestoreTask::isFinished)
                .or(() -> TaskRetries.toStatusFailure(restore)
                        .map(failure ->
                                RestoreTask.failedStatus(restore.status().orElse(null), failure)))
                .or(restore::status)
                .map(status -> restore.failedAttempts() == 0 ? status : status.withRestarts(restore.failedAttempts()));
    }
}

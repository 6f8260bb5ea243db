package io.davit.etcd;

import io.davit.crds.backup.Failure;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.locations.FailureCause;
import io.davit.locations.TaskRetries;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.davit.operator.Waiting;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reconciles EtcdRestores: restores or replaces the members of etcd clusters. */
@Operator
public final class EtcdRestoreController {

    private final QuorumRecovery quorumRecovery;
    private final MemberReplacement memberReplacement;
    private final RestoreHistory history;
    private final InstantSource clock;

    EtcdRestoreController(
            QuorumRecovery quorumRecovery,
            MemberReplacement memberReplacement,
            RestoreHistory history,
            InstantSource clock) {
        this.history = history;
        this.quorumRecovery = quorumRecovery;
        this.memberReplacement = memberReplacement;
        this.clock = clock;
    }

    @Task
    EtcdRestore.Status restore(EtcdRestore restore, TaskContext<EtcdRestore.Status> task) {
        EtcdRestore.Status result =
                restore.getSpec().etcd() == null ? recoverQuorum(restore, task) : replaceMember(restore);
        history.recordResult(restore, result);
        return result;
    }

    private EtcdRestore.Status recoverQuorum(EtcdRestore restore, TaskContext<EtcdRestore.Status> task) {
        try {
            return new TaskRetries<>(task, clock).run(restore, () -> {
                Optional<EtcdRestore.Status> previous = history.findPreviousResult(restore, now());
                return previous.isPresent()
                        ? previous.get()
                        : completedStatus(quorumRecovery.rebuildCluster(restore, task::checkpoint));
            });
        } catch (Stalled e) {
            return failedStatus(restore.getStatus(), FailureCause.of(e));
        }
    }

    /** Replaces a member. Waits indefinitely for the new member to be started. */
    private EtcdRestore.Status replaceMember(EtcdRestore restore) {
        try {
            Optional<EtcdRestore.Status> previous = history.findPreviousResult(restore, now());
            if (previous.isPresent()) {
                return previous.get();
            }
            String name = restore.getSpec().members().getFirst().name();
            return completedStatus(new EtcdRestore.Status(
                    memberReplacement.replace(restore), null, null, List.of(name), null, null, null, null, null));
        } catch (Waiting e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            FailureCause failureCause = FailureCause.of(e);
            if (failureCause.retryable()) {
                throw failureCause.toRequeueException(restore);
            }
            failureCause.logFailure(restore);
            return failedStatus(restore.getStatus(), failureCause);
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private EtcdRestore.Status completedStatus(EtcdRestore.Status status) {
        return new EtcdRestore.Status(
                status.progress(),
                status.snapshot(),
                status.revision(),
                status.members(),
                now(),
                null,
                null,
                status.continuedRevision(),
                status.restoredState());
    }

    private EtcdRestore.Status failedStatus(EtcdRestore.@Nullable Status before, FailureCause failureCause) {
        Failure failure = new Failure(now(), failureCause.reason(), failureCause.message());
        String progress = "failed: " + failureCause.message();
        return before == null
                ? new EtcdRestore.Status(progress, null, null, null, null, failure, null, null, null)
                : new EtcdRestore.Status(
                        progress,
                        before.snapshot(),
                        before.revision(),
                        before.members(),
                        null,
                        failure,
                        null,
                        before.continuedRevision(),
                        before.restoredState());
    }

    @Ready
    boolean finished(EtcdRestore resource, EtcdRestore.Status restore) {
        if (restore.failure() != null) {
            throw new Stalled(restore.failure().reason(), restore.failure().message());
        }
        return restore.completionTime() != null;
    }

    /** Records a result that the task could not. A spec that was corrected after a failure has not run yet. */
    @External(keep = true, every = "1d", awaited = false)
    void history(EtcdRestore resource, TaskState<EtcdRestore.Status> restore) {
        status(resource, restore)
                .filter(status -> status.failure() == null
                        ? status.completionTime() != null
                        : resource.getMetadata().getGeneration() == 1)
                .ifPresent(status -> history.recordResult(resource, status));
    }

    @Reported
    Optional<EtcdRestore.Status> status(EtcdRestore resource, TaskState<EtcdRestore.Status> restore) {
        return restore.failure()
                .filter(_ -> restore.status().map(EtcdRestore.Status::failure).isEmpty())
                .map(cause -> failedStatus(
                        restore.status().orElse(null), new FailureCause(cause.reason(), cause.message(), false)))
                .or(restore::status)
                .map(status -> restore.failedAttempts() == 0 ? status : status.withRestarts(restore.failedAttempts()));
    }
}

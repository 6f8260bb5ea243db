package io.davit.etcd;

import io.davit.copies.FailureCause;
import io.davit.copies.RestartCounter;
import io.davit.copies.RetryPolicy;
import io.davit.crds.backup.Failure;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reconciles EtcdRestores: restores or replaces the members of etcd clusters. */
@Operator
public final class EtcdRestoreController {

    private final QuorumRecovery quorumRecovery;
    private final MemberReplacement replacement;
    private final RestoreHistory history;
    private final InstantSource clock;
    private final Instant began;
    private final RestartCounter restarts = new RestartCounter();

    EtcdRestoreController(
            QuorumRecovery quorumRecovery, MemberReplacement replacement, RestoreHistory history, InstantSource clock) {
        this.history = history;
        this.quorumRecovery = quorumRecovery;
        this.replacement = replacement;
        this.clock = clock;
        this.began = clock.instant();
    }

    @External(keep = true, every = "1d")
    EtcdRestore.Status restore(EtcdRestore restore, Progress<EtcdRestore.Status> progress) {
        EtcdRestore.Status before = restore.getStatus();
        if (before != null && (before.completionTime() != null || before.failure() != null)) {
            // An earlier release or an unavailable location may have left no record. A spec that was corrected after a
            // failure has not run yet.
            if (before.failure() == null || Objects.equals(restore.getMetadata().getGeneration(), 1L)) {
                history.record(restore, before);
            }
            return before;
        }
        EtcdRestore.Status result = restore.getSpec().etcd() == null ? rebuilt(restore, progress) : replaced(restore);
        history.record(restore, result);
        return result;
    }

    private EtcdRestore.Status rebuilt(EtcdRestore restore, Progress<EtcdRestore.Status> progress) {
        EtcdRestore.Status before = restore.getStatus();
        String step = before == null ? null : before.progress();
        int count = restarts.count(restore, before == null ? null : before.restarts(), step);
        EtcdRestore.Status result = RetryPolicy.of(
                restore,
                began,
                clock.instant(),
                () -> {
                    if (count >= RestartCounter.LIMIT) {
                        throw RestartCounter.exceeded(count, step);
                    }
                    Optional<EtcdRestore.Status> earlier = history.find(restore, now());
                    if (earlier.isPresent()) {
                        return earlier.get();
                    }
                    return completed(
                            quorumRecovery.rebuild(restore, status -> progress.report(status.withRestarts(count))));
                },
                failureCause -> failure(before, failureCause));
        restarts.forget(restore);
        return result.withRestarts(count);
    }

    /** Replaces a member. Waits indefinitely for the new member to be started. */
    private EtcdRestore.Status replaced(EtcdRestore restore) {
        try {
            Optional<EtcdRestore.Status> earlier = history.find(restore, now());
            if (earlier.isPresent()) {
                return earlier.get();
            }
            String name = restore.getSpec().members().getFirst().name();
            return completed(
                    new EtcdRestore.Status(replacement.replace(restore), null, null, List.of(name), null, null));
        } catch (Waiting e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            FailureCause failureCause = FailureCause.of(e);
            if (failureCause.passes()) {
                throw failureCause.retry(restore);
            }
            failureCause.logFailure(restore);
            return failure(restore.getStatus(), failureCause);
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private EtcdRestore.Status completed(EtcdRestore.Status status) {
        return new EtcdRestore.Status(
                status.progress(), status.snapshot(), status.revision(), status.members(), now(), null);
    }

    private EtcdRestore.Status failure(EtcdRestore.@Nullable Status before, FailureCause failureCause) {
        Failure failure = new Failure(now(), failureCause.reason(), failureCause.message());
        String progress = "failed: " + failureCause.message();
        return before == null
                ? new EtcdRestore.Status(progress, null, null, null, null, failure)
                : new EtcdRestore.Status(
                        progress, before.snapshot(), before.revision(), before.members(), null, failure);
    }

    /**
     * Prevents a failed restore from becoming {@code Ready}. The condition's message starts with this method's name.
     */
    @External(keep = true, every = "1d")
    void failed(EtcdRestore resource, EtcdRestore.Status restore) {
        if (restore.failure() != null) {
            throw new Stalled(restore.failure().reason(), restore.failure().message());
        }
    }

    /** Reports in the conditions that the operator restarted during the restore. */
    @External(keep = true, every = "1d")
    void restarted(EtcdRestore resource, Optional<EtcdRestore.Status> restore) {
        Optional<Integer> count = restore.filter(status -> status.completionTime() == null && status.failure() == null)
                .map(EtcdRestore.Status::restarts);
        if (count.isPresent()) {
            throw RestartCounter.notice(count.get());
        }
    }

    @Reported
    Optional<EtcdRestore.Status> status(EtcdRestore resource, Optional<EtcdRestore.Status> restore) {
        return restore;
    }
}

package io.davit.etcd;

import io.davit.copies.Restarts;
import io.davit.copies.Tries;
import io.davit.copies.Trouble;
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
public final class EtcdRestores {

    private final Rebuilding rebuilding;
    private final Replacing replacing;
    private final RestoreHistory history;
    private final InstantSource clock;
    private final Instant began;
    private final Restarts restarts = new Restarts();

    EtcdRestores(Rebuilding rebuilding, Replacing replacing, RestoreHistory history, InstantSource clock) {
        this.history = history;
        this.rebuilding = rebuilding;
        this.replacing = replacing;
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
        EtcdRestore.Status result = Tries.of(
                restore,
                began,
                clock.instant(),
                () -> {
                    if (count >= Restarts.LIMIT) {
                        throw Restarts.exceeded(count, step);
                    }
                    Optional<EtcdRestore.Status> earlier = history.find(restore, now());
                    if (earlier.isPresent()) {
                        return earlier.get();
                    }
                    return completed(
                            rebuilding.rebuild(restore, status -> progress.report(status.withRestarts(count))));
                },
                trouble -> failure(before, trouble));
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
            return completed(new EtcdRestore.Status(replacing.replace(restore), null, null, List.of(name), null, null));
        } catch (Waiting e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            Trouble trouble = Trouble.of(e);
            if (trouble.passes()) {
                throw trouble.retry(restore);
            }
            trouble.logFailure(restore);
            return failure(restore.getStatus(), trouble);
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private EtcdRestore.Status completed(EtcdRestore.Status status) {
        return new EtcdRestore.Status(
                status.progress(), status.snapshot(), status.revision(), status.members(), now(), null);
    }

    private EtcdRestore.Status failure(EtcdRestore.@Nullable Status before, Trouble trouble) {
        Failure failure = new Failure(now(), trouble.reason(), trouble.message());
        String progress = "failed: " + trouble.message();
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
            throw Restarts.notice(count.get());
        }
    }

    @Reported
    Optional<EtcdRestore.Status> status(EtcdRestore resource, Optional<EtcdRestore.Status> restore) {
        return restore;
    }
}

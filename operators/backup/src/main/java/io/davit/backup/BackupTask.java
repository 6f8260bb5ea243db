package io.davit.backup;

import io.davit.backup.capture.Capture;
import io.davit.backup.capture.CaptureContext;
import io.davit.backup.capture.CaptureResult;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.git.GitLocations;
import io.davit.backup.progress.TransferMeter;
import io.davit.copies.FailureCause;
import io.davit.copies.RestartCounter;
import io.davit.copies.RetryPolicy;
import io.davit.copies.location.LocationResolver;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Transfer;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes and verifies the backup of a BackupRun.
 *
 * <p>The repository is the only record of progress. After a crash at any point, the work therefore resumes or restarts,
 * and two concurrent operators produce a single backup.
 */
final class BackupTask {

    private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);
    private static final String QUEUED = "waiting for other runs";

    private final ClusterClient api;
    private final LocationResolver locations;
    private final GitLocations git;
    private final BackupEngine backupEngine;
    private final RetentionTask retentionTask;
    private final InstantSource clock;
    private final Instant began;

    /** Limits concurrent runs, because each verification starts an in-memory API server. */
    private final Semaphore turns;

    private final int most;
    private final RestartCounter restarts = new RestartCounter();

    /**
     * @param most the maximum number of concurrent runs
     */
    BackupTask(
            ClusterClient api,
            LocationResolver locations,
            GitLocations git,
            BackupEngine backupEngine,
            RetentionTask retentionTask,
            InstantSource clock,
            int most) {
        this.api = api;
        this.locations = locations;
        this.git = git;
        this.backupEngine = backupEngine;
        this.retentionTask = retentionTask;
        this.clock = clock;
        this.began = clock.instant();
        this.most = most;
        this.turns = new Semaphore(most, true);
    }

    /**
     * Performs the remaining steps of the run.
     *
     * @throws Waiting if a retry may succeed
     */
    BackupRun.Status copy(BackupRun run, Consumer<BackupRun.Status> listener) {
        BackupRun.Status before = Objects.requireNonNullElse(run.getStatus(), RunStatus.of(QUEUED));
        if (RunStatus.hasEnded(run)) {
            return before.failure() == null
                    ? refreshStatus(run).withRestarts(Objects.requireNonNullElse(before.restarts(), 0))
                    : before;
        }
        int count = restarts.count(run, before.restarts(), QUEUED.equals(before.progress()) ? null : before.progress());
        Consumer<BackupRun.Status> progress = status -> listener.accept(status.withRestarts(count));
        BackupRun.Status result = RetryPolicy.of(
                run,
                began,
                clock.instant(),
                () -> {
                    // First of all, because an application may still be frozen.
                    findBackup(run)
                            .ifPresent(each -> backupEngine.runPendingHooks(
                                    each, run.getMetadata().getUid()));
                    if (count > 0) {
                        progress.accept(before);
                        backupEngine.deleteLeftoverPods(id(run).toString());
                    }
                    if (count >= RestartCounter.LIMIT) {
                        return giveUp(run, count);
                    }
                    Backup backup = backup(run);
                    endOthers(run, backup);
                    // Run exclusively after a restart, so that a run that crashes the operator does not fail other
                    // runs.
                    return inTurn(run, backup, count > 0 ? most : 1, progress);
                },
                failureCause -> RunStatus.failed(
                        before, new Failure(clock.instant(), failureCause.reason(), failureCause.message())));
        restarts.forget(run);
        return result.withRestarts(count);
    }

    /**
     * Fails the run, unless its last attempt completed without updating the status. The repository is checked only
     * once, in case that check is what crashes the operator.
     */
    private BackupRun.Status giveUp(BackupRun run, int count) {
        BackupRun.Status status = count == RestartCounter.LIMIT ? refreshStatus(run) : run.getStatus();
        if (status.completionTime() == null) {
            throw RestartCounter.exceeded(count, status.progress());
        }
        return status;
    }

    /** Reloads the status of a completed run from the repository, because it may have been verified again. */
    private BackupRun.Status refreshStatus(BackupRun run) {
        try {
            Backup backup = backup(run);
            if (!git.has(backup)) {
                try (Repository repository = locations.open(backup)) {
                    return repository
                            .run(id(run), copy -> RunMetadata.isOf(copy, run))
                            .filter(copy -> copy.verification().isPresent())
                            .map(RunStatus::of)
                            .orElseGet(run::getStatus);
                }
            }
        } catch (RuntimeException e) {
            LOG.debug(
                    "Could not refresh the status of BackupRun {}",
                    run.getMetadata().getName(),
                    e);
        }
        return run.getStatus();
    }

    private static RunId id(BackupRun run) {
        return new RunId(
                run.getMetadata().getNamespace() + "/"
                        + run.getSpec().backupRef().getName(),
                run.getMetadata().getName());
    }

    private Backup backup(BackupRun run) {
        return findBackup(run)
                .orElseThrow(() -> new Waiting("Missing", "Backup %s does not exist".formatted(id(run).series())));
    }

    private Optional<Backup> findBackup(BackupRun run) {
        return api.get(
                Backup.class,
                run.getMetadata().getNamespace(),
                run.getSpec().backupRef().getName());
    }

    /** Cancels earlier runs in progress if this run is scheduled and the concurrency policy is {@code Replace}. */
    private void endOthers(BackupRun run, Backup backup) {
        Instant time = run.getSpec().scheduledTime();
        if (time != null && backup.getSpec().concurrencyPolicy() == ConcurrencyPolicy.Replace) {
            api.list(BackupRun.class, run.getMetadata().getNamespace())
                    .filter(other ->
                            other.getSpec().backupRef().equals(run.getSpec().backupRef())
                                    && other.getSpec().scheduledTime() != null
                                    && other.getSpec().scheduledTime().isBefore(time)
                                    && !RunStatus.hasEnded(other))
                    .forEach(other -> {
                        LOG.info(
                                "BackupRun {} replaces {}",
                                run.getMetadata().getName(),
                                other.getMetadata().getName());
                        api.delete(other);
                    });
        }
    }

    private BackupRun.Status inTurn(BackupRun run, Backup backup, int permits, Consumer<BackupRun.Status> progress)
            throws Exception {
        if (!turns.tryAcquire(permits, 0, TimeUnit.SECONDS)) {
            progress.accept(RunStatus.of(QUEUED));
            turns.acquire(permits);
        }
        try {
            return copyNow(run, backup, progress);
        } finally {
            turns.release(permits);
        }
    }

    private BackupRun.Status copyNow(BackupRun run, Backup backup, Consumer<BackupRun.Status> progress) {
        RunId id = id(run);
        Optional<RunWriter> files = git.begin(backup, id);
        if (files.isPresent()) {
            return RunStatus.of(write(run, backup, files.get(), 0, progress));
        }
        try (Repository repository = locations.open(backup)) {
            Run copy = repository
                    .run(id, each -> RunMetadata.isOf(each, run))
                    .orElseGet(() -> capture(repository, run, backup, id, progress));
            settleSnapshots(backup, id, Optional.of(copy));
            if (copy.verification().isEmpty()) {
                progress.accept(RunStatus.of("verifying the backup", copy));
                copy = verified(backup, copy, progress);
            }
            tidy(backup, repository);
            return RunStatus.of(copy);
        }
    }

    private Run capture(
            Repository repository, BackupRun run, Backup backup, RunId id, Consumer<BackupRun.Status> progress) {
        try {
            long expected = repository.runs(id.series()).stream()
                    .findFirst()
                    .map(previous -> DataSummary.of(previous).bytes())
                    .orElse(0L);
            return write(run, backup, repository.begin(id), expected, progress);
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Exists) {
                throw e;
            }
            // Another replica may have committed it first.
            return repository
                    .run(id, each -> RunMetadata.isOf(each, run))
                    .orElseThrow(() -> new RepositoryException(
                            Reason.Exists,
                            "the location already has a backup %s from an earlier BackupRun with this name; use another name"
                                    .formatted(id),
                            e));
        }
    }

    /**
     * @param expected the size of the previous run's application data; zero if unknown
     */
    private Run write(
            BackupRun run, Backup backup, RunWriter writer, long expected, Consumer<BackupRun.Status> progress) {
        Instant started = clock.instant();
        AtomicReference<String> step = new AtomicReference<>("backing up");
        Consumer<Transfer> report =
                transfer -> progress.accept(RunStatus.of(String.valueOf(step.get()), started, writer, transfer));
        TransferMeter meter = new TransferMeter(clock, report);
        meter.expect(expected);
        try (writer) {
            report.accept(meter.current());
            settleSnapshots(backup, id(run), Optional.empty()); // earlier attempts can no longer commit the run
            CaptureResult captureResult = backupEngine.capture(
                    backup, writer, new CaptureContext(run.getMetadata().getUid(), meter, doing -> {
                        step.set(doing);
                        report.accept(meter.current());
                    }));
            MissingResources.of(captureResult.facts())
                    .forEach(missing -> LOG.warn(
                            "BackupRun {} is partial, without {}: {}",
                            writer.id(),
                            missing.resource(),
                            missing.cause()));
            try {
                return writer.commit(RunMetadata.of(captureResult, run));
            } catch (RepositoryException e) {
                if (e.reason() != Reason.Unavailable) { // otherwise the commit may have succeeded
                    Capture.giveUp(api, captureResult, backup.getMetadata().getNamespace(), e);
                }
                throw e;
            }
        }
    }

    /** Cleans up the volume snapshots that an interrupted attempt may have left. */
    private void settleSnapshots(Backup backup, RunId id, Optional<Run> copy) {
        List<Backup.Source> sources = backup.getSpec().sources();
        if (sources != null
                && sources.stream().anyMatch(source -> source.volume() != null || source.volumes() != null)) {
            UncommittedSnapshots.settle(api, id, copy);
        }
    }

    /**
     * Verifies the backup. Reopens the location, as a restore would, because its key may have been lost or replaced.
     */
    private Run verified(Backup backup, Run copy, Consumer<BackupRun.Status> progress) {
        try (Repository repository = locations.open(backup)) {
            Verification result = test(repository, copy);
            if (!result.passed()) {
                progress.accept(RunStatus.of("verifying earlier backups, because this one failed verification", copy));
                testOthers(repository, copy);
            }
            repository.add(copy.id(), result);
            return repository
                    .run(copy.id())
                    .orElseThrow(() -> new RepositoryException(
                            Reason.Missing, "backup " + copy.id() + " was deleted during verification"));
        }
    }

    private Verification test(Repository repository, Run copy) {
        try (RunReader reader = repository.read(copy.id())) {
            Verification result = backupEngine.verify(reader);
            if (!result.passed()) {
                LOG.warn("BackupRun {} failed verification: {}", copy.id(), result.message());
            } else if (result.unrestorable() > 0) {
                LOG.warn("BackupRun {} is only partly restorable: {}", copy.id(), result.message());
            }
            return result;
        }
    }

    /**
     * Verifies the other backups again: they may share the corrupt data, in which case retention must not count them.
     */
    private void testOthers(Repository repository, Run failed) {
        for (Run copy : repository.runs(failed.id().series())) {
            if (copy.isVerified() && !copy.id().equals(failed.id())) {
                try {
                    repository.add(copy.id(), test(repository, copy));
                } catch (RepositoryException e) {
                    if (e.reason() != Reason.Missing) {
                        throw e;
                    }
                    LOG.debug("Backup {} was deleted concurrently", copy.id());
                }
            }
        }
    }

    /** Applies retention. A failure does not affect the run; the Backup reports persistent failures. */
    private void tidy(Backup backup, Repository repository) {
        try {
            retentionTask.applyRetention(backup, repository);
        } catch (RuntimeException e) {
            LOG.warn(
                    "Could not delete the expired backups of {}: {}",
                    backup.getMetadata().getName(),
                    FailureCause.describe(e));
        }
    }
}

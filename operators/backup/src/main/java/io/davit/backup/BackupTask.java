package io.davit.backup;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.capture.CaptureContext;
import io.davit.backup.capture.CaptureResult;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.capture.VolumeLimits;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.VolumeChanges;
import io.davit.backup.content.VolumeCoverage;
import io.davit.backup.git.GitLocations;
import io.davit.backup.progress.TransferMeter;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Transfer;
import io.davit.locations.FailureCause;
import io.davit.locations.TaskRetries;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.TaskContext;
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
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
    private static final int DEFAULT_DEADLINE_SECONDS = 86_400;
    private static final Duration REVERIFY_DELAY = Duration.ofHours(1);

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final GitLocations gitLocations;
    private final BackupEngine backupEngine;
    private final RetentionTask retentionTask;
    private final VolumeGuard volumeGuard;
    private final InstantSource clock;
    private final RunQueue runQueue;

    /**
     * @param maxConcurrentRuns the maximum number of concurrent runs
     */
    BackupTask(
            ClusterClient api,
            LocationResolver locationResolver,
            GitLocations gitLocations,
            BackupEngine backupEngine,
            RetentionTask retentionTask,
            VolumeGuard volumeGuard,
            InstantSource clock,
            int maxConcurrentRuns) {
        this.api = api;
        this.locationResolver = locationResolver;
        this.gitLocations = gitLocations;
        this.backupEngine = backupEngine;
        this.retentionTask = retentionTask;
        this.volumeGuard = volumeGuard;
        this.clock = clock;
        this.runQueue = new RunQueue(maxConcurrentRuns, clock);
    }

    /**
     * Performs the remaining steps of the run.
     *
     * @throws Waiting if a retry may succeed
     */
    BackupRun.Status execute(BackupRun run, TaskContext<BackupRun.Status> task) {
        TaskRetries<BackupRun.Status> retries = new TaskRetries<>(task, clock);
        return retries.run(run, () -> {
            Backup backup = getBackup(run);
            // First of all, because an application may still be frozen.
            backupEngine.runPendingHooks(backup, run.getMetadata().getUid());
            task.deadline(task.startTime()
                    .plusSeconds(Objects.requireNonNullElse(
                            backup.getSpec().activeDeadlineSeconds(), DEFAULT_DEADLINE_SECONDS)));
            if (run.getStatus() != null && run.getStatus().progress() != null) {
                backupEngine.deleteLeftoverPods(runId(run).toString());
            }
            cancelEarlierRuns(run, backup);
            // Exclusive after a crash, so that a run that crashes the operator does not fail other runs.
            try (RunQueue.Ticket ticket = runQueue.enqueue(run.getMetadata().getNamespace(), task.attempt() > 1)) {
                if (!ticket.tryStart()) {
                    task.report(RunStatus.of("waiting for other runs"));
                    task.queued(ticket::awaitStart);
                }
                return takeBackup(run, backup, ticket, status -> {
                    ticket.recordProgress();
                    retries.report(status);
                });
            }
        });
    }

    /** Returns the status of a completed run according to its location; empty if that cannot tell. */
    Optional<BackupRun.Status> findStatusInRepository(BackupRun run, BackupRun.Status completed)
            throws InterruptedException {
        try {
            Backup backup = getBackup(run);
            if (!gitLocations.usesGit(backup)) {
                try (Repository repository = locationResolver.open(backup)) {
                    if (completed.verification() != null
                            && repository.findRun(runId(run), _ -> true).isEmpty()) {
                        return Optional.of(RunStatus.lostStatus(completed));
                    }
                    Optional<Run> stored = repository.findRun(runId(run), each -> RunMetadata.belongsTo(each, run));
                    if (stored.isPresent() && needsTestRestore(stored.get()) && !repository.isReadOnly()) {
                        verifyAgain(repository, stored.get(), run.getMetadata().getNamespace());
                        stored = repository.findRun(stored.get().id());
                    }
                    return stored.filter(each -> each.verification().isPresent())
                            .map(RunStatus::of);
                }
            }
        } catch (RuntimeException e) {
            LOG.debug(
                    "Could not refresh the status of BackupRun {}",
                    run.getMetadata().getName(),
                    e);
        }
        return Optional.empty();
    }

    /** Returns whether the run has lost its result, or has failed a while ago for a cause that no listing shows. */
    private boolean needsTestRestore(Run run) {
        return run.verification()
                .map(result -> !result.passed()
                        && result.damage().isEmpty()
                        && result.time().plus(REVERIFY_DELAY).isBefore(clock.instant()))
                .orElse(true);
    }

    /** A repeated failure is not recorded, because it would count as new damage. */
    private void verifyAgain(Repository repository, Run run, String namespace) throws InterruptedException {
        try (RunQueue.Ticket ticket = runQueue.enqueue(namespace, false)) {
            ticket.awaitStart().awaitVerificationSlot();
            Verification result = runTestRestore(repository, run);
            if (result.passed() || run.verification().isEmpty()) {
                repository.recordVerification(run.id(), result);
            }
        }
    }

    private static RunId runId(BackupRun run) {
        return new RunId(
                run.getMetadata().getNamespace() + "/"
                        + run.getSpec().backupRef().getName(),
                run.getMetadata().getName());
    }

    private Backup getBackup(BackupRun run) {
        return api.get(
                        Backup.class,
                        run.getMetadata().getNamespace(),
                        run.getSpec().backupRef().getName())
                .orElseThrow(() -> new Waiting(
                        "Missing",
                        "Backup %s does not exist".formatted(runId(run).series())));
    }

    /** Cancels earlier runs in progress if this run is scheduled and the concurrency policy is {@code Replace}. */
    private void cancelEarlierRuns(BackupRun run, Backup backup) {
        Instant time = run.getSpec().scheduledTime();
        if (time != null && backup.getSpec().concurrencyPolicy() == ConcurrencyPolicy.Replace) {
            api.list(BackupRun.class, run.getMetadata().getNamespace())
                    .filter(other ->
                            other.getSpec().backupRef().equals(run.getSpec().backupRef())
                                    && other.getSpec().scheduledTime() != null
                                    && other.getSpec().scheduledTime().isBefore(time)
                                    && !RunStatus.isFinished(other))
                    .forEach(other -> {
                        LOG.info(
                                "BackupRun {} replaces {}",
                                run.getMetadata().getName(),
                                other.getMetadata().getName());
                        api.delete(other);
                    });
        }
    }

    private BackupRun.Status takeBackup(
            BackupRun run, Backup backup, RunQueue.Ticket ticket, Consumer<BackupRun.Status> progress)
            throws InterruptedException {
        RunId id = runId(run);
        Optional<RunWriter> files = gitLocations.beginExport(backup, id);
        if (files.isPresent()) {
            return RunStatus.of(writeRun(run, backup, files.get(), List.of(), VolumeLimits.NONE, progress));
        }
        try (Repository repository = locationResolver.open(backup)) {
            Run storedRun = repository
                    .findRun(id, each -> RunMetadata.belongsTo(each, run))
                    .orElseGet(() -> capture(repository, run, backup, id, progress));
            cleanUpSnapshots(backup, id, Optional.of(storedRun));
            if (storedRun.verification().isEmpty()) {
                progress.accept(RunStatus.of("verifying the backup", storedRun));
                ticket.awaitVerificationSlot();
                storedRun = verify(backup, storedRun, progress);
            }
            applyRetention(backup, repository);
            return RunStatus.of(storedRun);
        }
    }

    private Run capture(
            Repository repository, BackupRun run, Backup backup, RunId id, Consumer<BackupRun.Status> progress) {
        try {
            List<Run> stored = repository.runs(id.series());
            retentionTask.detectSecondWriter(backup, repository, stored);
            locationResolver.clusterIdentity().recordStart(run, clock.instant());
            List<Run> earlier = repository.ownClusterRuns(id.series());
            VolumeLimits limits =
                    volumeGuard.limitsFor(backup, locationResolver.findDirectory(backup), stored, clock.instant());
            return writeRun(run, backup, repository.beginRun(id), earlier, limits, progress);
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Exists) {
                throw e;
            }
            // Another replica may have committed it first.
            return repository
                    .findRun(id, each -> RunMetadata.belongsTo(each, run))
                    .orElseThrow(() -> new RepositoryException(
                            Reason.Exists,
                            "the location already has a backup %s from an earlier BackupRun with this name; use another name"
                                    .formatted(id),
                            e));
        }
    }

    /**
     * @param earlierRuns newest first
     */
    private Run writeRun(
            BackupRun run,
            Backup backup,
            RunWriter writer,
            List<Run> earlierRuns,
            VolumeLimits limits,
            Consumer<BackupRun.Status> progress) {
        Instant started = clock.instant();
        AtomicReference<String> step = new AtomicReference<>("backing up");
        Consumer<Transfer> report =
                transfer -> progress.accept(RunStatus.of(String.valueOf(step.get()), started, writer, transfer));
        TransferMeter meter = new TransferMeter(clock, report);
        meter.setExpectedBytes(
                earlierRuns.isEmpty()
                        ? 0
                        : DataSummary.of(earlierRuns.getFirst()).bytes());
        try (writer) {
            report.accept(meter.currentProgress());
            cleanUpSnapshots(backup, runId(run), Optional.empty()); // earlier attempts can no longer commit the run
            CaptureResult captureResult = backupEngine.capture(
                    backup, writer, new CaptureContext(run.getMetadata().getUid(), limits, meter, action -> {
                        step.set(action);
                        report.accept(meter.currentProgress());
                    }));
            if (limits.mayCopyByDefault()) {
                RunMetadata.addCheckedSpec(captureResult.metadata(), backup);
            }
            VolumeCoverage.detectLostVolumes(captureResult.metadata(), earlierRuns);
            VolumeChanges.detect(captureResult.metadata(), earlierRuns, clock.instant());
            MissingResources.read(captureResult.metadata())
                    .forEach(missing -> LOG.warn(
                            "BackupRun {} is partial, without {}: {}",
                            writer.id(),
                            missing.resource(),
                            missing.cause()));
            try {
                return writer.commit(RunMetadata.build(captureResult, run));
            } catch (RepositoryException e) {
                if (e.reason() != Reason.Unavailable) { // otherwise the commit may have succeeded
                    BackupCapture.abort(api, captureResult, backup.getMetadata().getNamespace(), e);
                }
                throw e;
            }
        }
    }

    /** Cleans up the volume snapshots that an interrupted attempt may have left. */
    private void cleanUpSnapshots(Backup backup, RunId id, Optional<Run> committedRun) {
        if (BackupCapture.hasVolumes(backup)) {
            UncommittedSnapshots.commitOrDelete(api, id, committedRun);
        }
    }

    /**
     * Verifies the backup. Reopens the location, as a restore would, because its key may have been lost or replaced.
     */
    private Run verify(Backup backup, Run run, Consumer<BackupRun.Status> progress) {
        try (Repository repository = locationResolver.open(backup)) {
            Verification result = runTestRestore(repository, run);
            if (!result.passed()) {
                progress.accept(RunStatus.of("verifying earlier backups, because this one failed verification", run));
                reverifyOtherRuns(repository, run);
            }
            repository.recordVerification(run.id(), result);
            return repository
                    .findRun(run.id())
                    .orElseThrow(() -> new RepositoryException(
                            Reason.Missing, "backup " + run.id() + " was deleted during verification"));
        }
    }

    private Verification runTestRestore(Repository repository, Run run) {
        try (RunReader reader = repository.openRun(run.id())) {
            Verification result = backupEngine.verify(reader);
            if (!result.passed()) {
                LOG.warn("BackupRun {} failed verification: {}", run.id(), result.message());
            } else if (result.unrestorableCount() > 0) {
                LOG.warn("BackupRun {} is only partly restorable: {}", run.id(), result.message());
            }
            return result;
        }
    }

    /**
     * Verifies the other backups again: they may share the corrupt data, in which case retention must not count them.
     */
    private void reverifyOtherRuns(Repository repository, Run failed) {
        repository.assessDamage(failed.id().series());
        for (Run run : repository.runs(failed.id().series())) {
            if (run.isVerified() && !run.id().equals(failed.id())) {
                try {
                    repository.recordVerification(run.id(), runTestRestore(repository, run));
                } catch (RepositoryException e) {
                    if (e.reason() != Reason.Missing) {
                        throw e;
                    }
                    LOG.debug("Backup {} was deleted concurrently", run.id());
                }
            }
        }
    }

    /** Applies retention. A failure does not affect the run; the Backup reports persistent failures. */
    private void applyRetention(Backup backup, Repository repository) {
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

package io.davit.etcd;

import io.davit.crds.backup.Failure;
import io.davit.crds.etcd.EtcdConnection;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EmbeddedSnapshotRepository;
import io.davit.etcd.repository.EmbeddedStoreSource;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.locations.FailureCause;
import io.davit.locations.TaskRetries;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.TaskContext;
import io.davit.operator.Waiting;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshot of an EtcdSnapshot, and verifies it with a test restore.
 *
 * <p>Progress is derived from the repository alone, so after a crash at any point the task either resumes or starts
 * over.
 */
final class SnapshotTask {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTask.class);

    private static final String QUEUED_MESSAGE = "waiting for other snapshots";

    /** How long a verification is valid. Files can become corrupt long after they were written. */
    private static final Duration VERIFICATION_TTL = Duration.ofDays(7);

    /** How long a failed verification is valid. Corrupt files can be recovered from a replica. */
    private static final Duration FAILURE_TTL = Duration.ofHours(1);

    private final EtcdClientFactory clientFactory;
    private final LocationResolver locationResolver;
    private final @Nullable EmbeddedStoreSource embeddedStore;
    private final Path scratchDirectory;
    private final InstantSource clock;

    /** Serializes test restores, each of which needs disk space for two databases. */
    private final Semaphore snapshotReadPermit;

    /**
     * @param embeddedStore the source of snapshots that specify no etcd; null if there is none
     * @param snapshotReadPermit serializes the tasks that read entire snapshots or change logs
     */
    SnapshotTask(
            EtcdClientFactory clientFactory,
            LocationResolver locationResolver,
            @Nullable EmbeddedStoreSource embeddedStore,
            Path scratchDirectory,
            Semaphore snapshotReadPermit,
            InstantSource clock) {
        this.clientFactory = clientFactory;
        this.locationResolver = locationResolver;
        this.embeddedStore = embeddedStore;
        this.scratchDirectory = scratchDirectory;
        this.snapshotReadPermit = snapshotReadPermit;
        this.clock = clock;
    }

    private static RunId runId(EtcdSnapshot snapshot) {
        String name = snapshot.getMetadata().getName();
        LocalObjectReference schedule = snapshot.getSpec().scheduleRef();
        String namespace = snapshot.getMetadata().getNamespace();
        return new RunId(
                schedule == null
                        ? SnapshotSeries.ofManualSnapshot(namespace, name)
                        : SnapshotSeries.ofSchedule(namespace, schedule.getName()),
                name);
    }

    /**
     * Performs the remaining steps.
     *
     * @throws Waiting if a retry may succeed
     */
    EtcdSnapshot.Status takeSnapshot(EtcdSnapshot snapshot, TaskContext<EtcdSnapshot.Status> task) {
        try {
            return new TaskRetries<>(task, clock).run(snapshot, () -> takeSnapshotWithPermit(snapshot, task));
        } catch (Stalled e) {
            return SnapshotStatus.failedStatus(new Failure(clock.instant(), e.reason(), FailureCause.describe(e)));
        }
    }

    /**
     * Returns the current status of a completed snapshot. A failure to check it does not change the status, and the
     * check is repeated later.
     */
    EtcdSnapshot.Status refreshStatus(EtcdSnapshot snapshot) throws InterruptedException {
        snapshotReadPermit.acquire();
        try {
            return takeAndVerify(snapshot, _ -> {})
                    .withRestarts(
                            Objects.requireNonNullElse(snapshot.getStatus().restarts(), 0));
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Could not verify EtcdSnapshot {}/{} again: {}",
                    snapshot.getMetadata().getNamespace(),
                    snapshot.getMetadata().getName(),
                    FailureCause.describe(e));

            return e instanceof SnapshotDeletedException
                    ? SnapshotStatus.dataMissingStatus(
                            snapshot.getStatus(), clock.instant(), String.valueOf(e.getMessage()))
                    : snapshot.getStatus();
        } finally {
            snapshotReadPermit.release();
        }
    }

    private EtcdSnapshot.Status takeSnapshotWithPermit(EtcdSnapshot snapshot, TaskContext<EtcdSnapshot.Status> task)
            throws Exception {
        if (!snapshotReadPermit.tryAcquire()) {
            task.report(SnapshotStatus.of(QUEUED_MESSAGE));
            task.queued(() -> {
                snapshotReadPermit.acquire();
                return snapshotReadPermit;
            });
        }
        try {
            return takeAndVerify(snapshot, task::report);
        } finally {
            snapshotReadPermit.release();
        }
    }

    private EtcdSnapshot.Status takeAndVerify(EtcdSnapshot snapshot, Consumer<EtcdSnapshot.Status> progress)
            throws IOException {
        try (Repository repository = locationResolver.open(
                snapshot.getMetadata().getNamespace(), snapshot.getSpec().locationRef())) {
            EtcdSnapshotRepository snapshotRepository = new EtcdSnapshotRepository(repository, scratchDirectory, clock);
            Run run = findOrTakeSnapshot(snapshot, repository, snapshotRepository, progress);
            if (!hasCurrentVerification(run)) {
                progress.accept(SnapshotStatus.of(run));
                SnapshotMetadata.of(run)
                        .unsupportedVersion()
                        .ifPresent(warning -> LOG.warn("{}: {}", Resources.describe(snapshot), warning));
                if (SnapshotMetadata.of(run).isFromEmbeddedStore()) {
                    recordResult(repository, run, embeddedRepository(repository).verify(run));
                } else {
                    recordResult(repository, run, snapshotRepository.verify(run));
                    if (!run.hasFailedVerification()) {
                        verifyChangeLog(repository, snapshotRepository, run);
                    }
                }
                run = repository.findRun(run.id()).orElse(run);
                run.verification()
                        .filter(result -> !result.passed())
                        .ifPresent(
                                result -> new FailureCause("Different", result.message(), false).logFailure(snapshot));
            }
            return SnapshotStatus.of(run);
        } catch (EtcdException e) {
            throw translateException(e);
        }
    }

    private EmbeddedSnapshotRepository embeddedRepository(Repository repository) {
        if (embeddedStore == null) {
            throw new Stalled(
                    "NoStore", "spec.etcd is required: only davit up has an embedded store to take snapshots of");
        }
        return new EmbeddedSnapshotRepository(repository, embeddedStore, scratchDirectory, clock);
    }

    /**
     * Verifies that the changes since the previous snapshot reproduce this one. If they do not, they must never be
     * restored.
     */
    private static void verifyChangeLog(Repository repository, EtcdSnapshotRepository snapshotRepository, Run storedRun)
            throws IOException {
        long revision = SnapshotMetadata.of(storedRun).revision();
        String history = SnapshotMetadata.of(storedRun).historyId();
        Optional<Run> previous = repository.ownClusterRuns(storedRun.id().series()).stream()
                .filter(run -> run.isVerified()
                        && SnapshotMetadata.of(run).historyId().equals(history)
                        && SnapshotMetadata.of(run).revision() < revision)
                .findFirst();
        if (previous.isPresent()
                && EtcdSnapshotRepository.changeLog(repository, storedRun)
                                .changesAfter(
                                        SnapshotMetadata.of(previous.get()).revision(), revision)
                                .lastRevision()
                        == revision) {
            Verification verification = snapshotRepository.verifyChanges(previous.get(), storedRun);
            if (!verification.passed()) {
                diagnoseChangeLogMismatch(
                        repository,
                        snapshotRepository,
                        previous.get(),
                        EtcdSnapshotRepository.changeLog(repository, storedRun),
                        verification);
            }
        }
    }

    /** Determines whether the changes are wrong or their base snapshot has become corrupt. */
    private static void diagnoseChangeLogMismatch(
            Repository repository,
            EtcdSnapshotRepository snapshotRepository,
            Run previous,
            ChangeLog changeLog,
            Verification verification)
            throws IOException {
        Verification standalone = snapshotRepository.verify(previous);
        if (standalone.passed()) {
            LOG.error(
                    "The changes recorded since {} failed verification, and recording restarts with a new snapshot: {}",
                    previous.id(),
                    verification.message());
            changeLog.close();
        } else {
            repository.recordVerification(previous.id(), standalone);
        }
    }

    static FailureCause toFailureCause(RuntimeException thrown) {
        return thrown instanceof EtcdException e
                ? new FailureCause(
                        e.reason().name(),
                        String.valueOf(e.getMessage()),
                        e.reason().retryable())
                : FailureCause.of(thrown);
    }

    /** Translates the exception into one that tells the operator runtime whether to retry. */
    static RuntimeException translateException(EtcdException e) {
        FailureCause failureCause = toFailureCause(e);
        return failureCause.retryable()
                ? new Waiting(failureCause.reason(), failureCause.message())
                : new Stalled(failureCause.reason(), failureCause.message());
    }

    private boolean hasCurrentVerification(Run run) {
        return run.verification()
                .filter(test -> test.damage().isPresent()
                        || test.time()
                                .plus(test.passed() ? VERIFICATION_TTL : FAILURE_TTL)
                                .isAfter(clock.instant()))
                .isPresent();
    }

    /** A repeated failure is not recorded, because it would count as new damage. */
    private static void recordResult(Repository repository, Run run, Verification result) {
        if (result.passed() || !run.hasFailedVerification()) {
            repository.recordVerification(run.id(), result);
        }
    }

    private Run findOrTakeSnapshot(
            EtcdSnapshot snapshot,
            Repository repository,
            EtcdSnapshotRepository snapshotRepository,
            Consumer<EtcdSnapshot.Status> progress)
            throws IOException {
        RunId id = runId(snapshot);
        Optional<Run> found = repository.findRun(
                id,
                run -> SnapshotMetadata.of(run)
                        .objectUid()
                        .equals(snapshot.getMetadata().getUid()));
        if (found.isEmpty() && SnapshotStatus.isFinished(snapshot)) {
            // The object may have been recreated with its status, and a new UID.
            if (repository.findRun(repository.resolveRunId(id)).isPresent()) {
                throw new RepositoryException(
                        Reason.Exists, "snapshot %s belongs to another EtcdSnapshot with this name".formatted(id));
            }
            throw new SnapshotDeletedException("snapshot %s was deleted from its location".formatted(id));
        }
        if (found.isPresent()) {
            return found.get();
        }
        locationResolver.clusterIdentity().recordStart(snapshot, clock.instant());
        try {
            return take(snapshot, id, repository, snapshotRepository, progress);
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Exists || snapshot.getSpec().scheduleRef() == null) {
                throw e;
            }
            // The store has gone back to before the EtcdSnapshot that took this run, and no user can choose another
            // name.
            RunId qualified = id.withClusterSuffix(snapshot.getMetadata().getUid());
            return take(snapshot, qualified, repository, snapshotRepository, progress);
        }
    }

    private Run take(
            EtcdSnapshot snapshot,
            RunId id,
            Repository repository,
            EtcdSnapshotRepository snapshotRepository,
            Consumer<EtcdSnapshot.Status> progress)
            throws IOException {
        EtcdConnection etcd = snapshot.getSpec().etcd();
        if (etcd == null) {
            return embeddedRepository(repository)
                    .takeSnapshot(
                            id, snapshot.getMetadata().getUid(), action -> progress.accept(SnapshotStatus.of(action)));
        }
        try (MemberClient member =
                clientFactory.connectToFirstHealthyMember(snapshot.getMetadata().getNamespace(), etcd)) {
            return snapshotRepository.takeSnapshot(
                    member, id, snapshot.getMetadata().getUid(), action -> progress.accept(SnapshotStatus.of(action)));
        }
    }

    /** Thrown when the location is readable but no longer contains the snapshot. */
    private static final class SnapshotDeletedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        SnapshotDeletedException(String message) {
            super(message);
        }
    }
}

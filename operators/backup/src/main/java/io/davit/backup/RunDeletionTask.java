package io.davit.backup;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.catalog.DeletionCandidate;
import io.davit.backup.catalog.StoredRunSynchronizer;
import io.davit.crds.backup.BackupRunDeletion;
import io.davit.crds.backup.BackupRunDeletion.Status;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.KeyedLock;
import io.davit.locations.location.LocationResolver;
import io.davit.locations.retention.RunOwnership;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a BackupRunDeletion.
 *
 * <p>Before anything is deleted, the status records the start time of the run. After a crash, this distinguishes a run
 * that was deleted from one that never existed, and from a new one with the same name.
 */
final class RunDeletionTask {

    private static final Logger LOG = LoggerFactory.getLogger(RunDeletionTask.class);

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final RunDeleter deleter;
    private final KeyedLock seriesLock;
    private final StoredRunSynchronizer storedRunSynchronizer;
    private final LocationGarbageCollector garbageCollector;
    private final InstantSource clock;

    /** @param seriesLock shared with retention, so that the two never rely on a run that the other deletes */
    RunDeletionTask(
            ClusterClient api,
            LocationResolver locationResolver,
            KeyedLock seriesLock,
            StoredRunSynchronizer storedRunSynchronizer,
            LocationGarbageCollector garbageCollector,
            InstantSource clock) {
        this.api = api;
        this.locationResolver = locationResolver;
        this.deleter = new RunDeleter(api);
        this.seriesLock = seriesLock;
        this.storedRunSynchronizer = storedRunSynchronizer;
        this.garbageCollector = garbageCollector;
        this.clock = clock;
    }

    /** @param checkpoint stores a status durably */
    Status delete(BackupRunDeletion request, Consumer<Status> checkpoint) {
        BackupRunDeletion.Spec spec = request.getSpec();
        String namespace = request.getMetadata().getNamespace();
        RunId id = new RunId(spec.backup().contains("/") ? spec.backup() : namespace + "/" + spec.backup(), spec.run());
        try (Repository repository = locationResolver.open(namespace, spec.locationRef())) {
            if (repository.isReadOnly()) {
                throw new BackupException("ReadOnly", "the BackupLocation is read-only, so nothing is deleted from it");
            }
            List<String> warnings = new ArrayList<>(
                    seriesLock.callWithLock(id.series(), () -> delete(request, repository, id, checkpoint)));
            LOG.info("Deleted run {}, as requested by {}", id, Resources.describe(request));
            storedRunSynchronizer.refresh(namespace, spec.locationRef(), repository, id.series());
            try {
                garbageCollector.collect(namespace, spec.locationRef(), repository);
            } catch (RuntimeException e) {
                warnings.add("no space is freed while garbage collection fails: " + FailureCause.describe(e));
            }
            return new Status(
                    recordedRunStartTime(request).orElse(null), now(), warnings.isEmpty() ? null : warnings, null);
        }
    }

    /** Returns warnings about what is left behind. */
    private List<String> delete(
            BackupRunDeletion request, Repository repository, RunId id, Consumer<Status> checkpoint) {
        Optional<DeletionCandidate> candidate = DeletionCandidate.find(repository, id);
        Optional<Instant> accepted = recordedRunStartTime(request);
        Optional<Run> readable = candidate.flatMap(DeletionCandidate::run);
        if (accepted.isPresent()) {
            if (candidate.isEmpty()
                    || (readable.isPresent() && !accepted.equals(readable.map(RunDeletionTask::startTime)))) {
                return List.of();
            }
        } else {
            validateClusterId(
                    request.getSpec(), candidate.orElseThrow(() -> notFoundException(request, id)), repository);
        }
        if (candidate.filter(DeletionCandidate::isLastVerified).isPresent()
                && !Boolean.TRUE.equals(request.getSpec().allowLastVerified())) {
            throw new BackupException(
                    "LastVerifiedRun",
                    "no other verified run replaces %s; to delete it anyway, set spec.allowLastVerified".formatted(id));
        }
        if (readable.isEmpty()) {
            repository.deleteVerification(id);
            repository.delete(id);
            return List.of("the run was corrupt, so its BackupRun and volume snapshots, if any, were not deleted");
        }
        Run run = readable.get();
        deleter.requireUnused(run);
        boolean owned = isOwnedByThisCluster(run, repository);
        if (accepted.isEmpty()) {
            request.setStatus(new Status(startTime(run), null, null, null));
            checkpoint.accept(request.getStatus());
        }
        deleter.delete(repository, run);
        return owned || BackupCapture.snapshotContentNames(run).isEmpty()
                ? List.of()
                : List.of("these VolumeSnapshotContents may remain in the cluster that wrote the run: "
                        + String.join(
                                ", ",
                                BackupCapture.snapshotContentNames(run).stream()
                                        .sorted()
                                        .toList()));
    }

    private static Optional<Instant> recordedRunStartTime(BackupRunDeletion request) {
        return Optional.ofNullable(request.getStatus()).map(Status::runStartTime);
    }

    private void validateClusterId(BackupRunDeletion.Spec spec, DeletionCandidate candidate, Repository repository) {
        RunId id = candidate.id();
        String cluster = candidate.cluster();
        if (spec.cluster() != null && !spec.cluster().equals(cluster)) {
            throw new BackupException(
                    "ClusterMismatch", "run %s is of cluster %s, not %s".formatted(id, cluster, spec.cluster()));
        }
        if (spec.cluster() == null) {
            Run run = candidate
                    .run()
                    .orElseThrow(() -> new BackupException(
                            "Damaged",
                            "run %s cannot be read; to delete it anyway, set spec.cluster to %s"
                                    .formatted(id, cluster)));
            if (!isOwnedByThisCluster(run, repository)) {
                throw new BackupException(
                        "ForeignRun",
                        "this cluster is not known to have written run %s; to delete it anyway, set spec.cluster to %s"
                                .formatted(id, cluster));
            }
        }
    }

    private boolean isOwnedByThisCluster(Run run, Repository repository) {
        String cluster =
                repository.clusterId(repository.runs(run.id().series())).orElseThrow();
        return RunOwnership.of(
                        List.of(run),
                        cluster,
                        null,
                        each -> deleter.findBackupRun(each).isPresent())
                .foreignRuns()
                .isEmpty();
    }

    private static BackupException notFoundException(BackupRunDeletion request, RunId id) {
        return new BackupException(
                "NotFound",
                request.getSpec().locationRef() == null
                        ? "run %s not found in the operator's default location; check spec.locationRef".formatted(id)
                        : "run %s not found in the location; see kubectl get storedruns".formatted(id));
    }

    private static Instant startTime(Run run) {
        return run.started().truncatedTo(ChronoUnit.SECONDS);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}

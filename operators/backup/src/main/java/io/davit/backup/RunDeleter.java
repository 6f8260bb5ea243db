package io.davit.backup;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.restore.SnapshotRestorer;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes runs together with their objects in a cluster. */
public final class RunDeleter {

    private final ClusterClient api;

    public RunDeleter(ClusterClient api) {
        this.api = api;
    }

    /** @throws Waiting if a Restore or the run's BackupRun is still working on it */
    public void requireUnused(Run run) {
        if (findBackupRun(run).filter(each -> !RunStatus.isFinished(each)).isPresent()) {
            throw new Waiting("InUse", "run %s is still being verified".formatted(run.id()));
        }
        if (withoutRunsInUse(List.of(run)).isEmpty()) {
            throw new Waiting(
                    "InUse",
                    "a Restore is still reading run %s, or a restored PVC is waiting for its snapshot"
                            .formatted(run.id()));
        }
    }

    /** Filters out the runs that a Restore in any namespace is still reading, or whose snapshots a PVC needs. */
    List<Run> withoutRunsInUse(List<Run> runs) {
        if (runs.isEmpty()) {
            return runs;
        }
        Set<RunId> restored = api.list(Restore.class, null)
                .filter(restore -> !RestoreTask.isFinished(restore))
                .map(RestoreTask::selectedRun)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        return runs.stream()
                .filter(run -> !restored.contains(run.id())
                        && !restored.contains(run.id().withoutClusterSuffix()))
                .filter(run -> BackupCapture.snapshotContentNames(run).stream()
                        .noneMatch(content -> SnapshotRestorer.hasPendingPvc(api, content)))
                .toList();
    }

    /** Returns the BackupRun that wrote the run, if it is in this cluster. */
    Optional<BackupRun> findBackupRun(Run run) {
        return api.get(
                        BackupRun.class,
                        run.id().series().replaceFirst("/.*", ""),
                        run.id().withoutClusterSuffix().name())
                .filter(each -> RunMetadata.belongsTo(run, each));
    }

    /**
     * Deletes the run, its BackupRun and its volume snapshots. Can be repeated after an interruption, which leaves an
     * unverified run.
     */
    public void delete(Repository repository, Run run) {
        // First, so that nothing else is deleted if the location denies it.
        repository.deleteVerification(run.id());
        findBackupRun(run).ifPresent(api::delete);
        BackupCapture.deleteSnapshots(api, run);
        repository.delete(run.id());
    }
}

package io.davit.backup;

import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.RunSelector;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.crds.backup.RestoreHooks;
import io.davit.locations.TaskRetries;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Stalled;
import io.davit.operator.TaskContext;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a Restore once. After a crash, it resumes with the same backup. */
final class RestoreTask {

    private static final int MAX_WARNINGS = 100;

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final BackupEngine backupEngine;
    private final InstantSource clock;
    private final RestoreHistory restoreHistory;

    RestoreTask(
            ClusterClient api,
            LocationResolver locationResolver,
            BackupEngine backupEngine,
            RestoreHistory restoreHistory,
            InstantSource clock) {
        this.api = api;
        this.locationResolver = locationResolver;
        this.backupEngine = backupEngine;
        this.clock = clock;
        this.restoreHistory = restoreHistory;
    }

    static boolean isFinished(Restore restore) {
        return isFinished(restore.getStatus());
    }

    static boolean isFinished(Restore.@Nullable Status status) {
        return status != null && (status.completionTime() != null || status.failure() != null);
    }

    Restore.Status restore(Restore restore, TaskContext<Restore.Status> task) {
        Optional.ofNullable(restore.getSpec().activeDeadlineSeconds())
                .ifPresent(seconds -> task.deadline(task.startTime().plusSeconds(seconds)));
        TaskRetries<Restore.Status> retries = new TaskRetries<>(task, clock);
        Restore.Status done = retries.run(restore, () -> attemptRestore(restore, retries));
        return done.failure() == null ? done.completed(clock.instant()) : done;
    }

    /** Returns why a Restore has failed, entirely or in part. */
    static Optional<Stalled> findFailure(Restore.Status status) {
        if (status.failure() != null) {
            return Optional.of(
                    new Stalled(status.failure().reason(), status.failure().message()));
        }
        return status.completionTime() != null && status.failed() != null && status.failed() > 0
                ? Optional.of(new Stalled("Incomplete", failureSummary(status)))
                : Optional.empty();
    }

    /** Summarizes what could not be restored, with the first cause. */
    static String failureSummary(Restore.Status status) {
        String first = Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change ->
                        change.action().equals("Failed") || change.action().equals("Held"))
                .findFirst()
                .map(change -> ", such as %s (%s)".formatted(change.object(), change.detail()))
                .orElse("");
        return "%d of %d objects could not be restored%s; see status.changes"
                .formatted(status.failed(), status.total(), first);
    }

    static Restore.Status failedStatus(Restore.@Nullable Status before, Failure failure) {
        if (before == null) {
            return new Restore.Status(null, null, null, null, null, null, null, null).withFailure(failure);
        }
        List<RestoreHooks.Status> hooks = before.hooks();
        return before.withTransfer(null)
                .withHooks(
                        before.progress(),
                        hooks == null || hooks.isEmpty()
                                ? null
                                : hooks.stream()
                                        .map(RestoreTask::toAbortedHookStatus)
                                        .toList())
                .withFailure(withLastStep(failure, before.progress()));
    }

    /** A deadline's own message does not say what was taking so long. */
    private static Failure withLastStep(Failure failure, @Nullable String progress) {
        return progress == null || !failure.reason().equals("DeadlineExceeded")
                ? failure
                : new Failure(failure.time(), failure.reason(), failure.message() + "; last step: " + progress);
    }

    private static RestoreHooks.Status toAbortedHookStatus(RestoreHooks.Status hook) {
        return switch (hook.phase()) {
            case Pending -> hook.in(RestoreHooks.Phase.Skipped, "the restore failed");
            case Running -> hook.in(RestoreHooks.Phase.Failed, "the restore failed before the hook finished");
            case Succeeded, Failed, Skipped -> hook;
        };
    }

    /**
     * Carries over what earlier attempts restored. Otherwise a restore command would run again after the next
     * interruption and overwrite newer data.
     */
    static Restore.Status mergePreviousAttempts(Restore.@Nullable Status before, Restore.Status status) {
        List<String> warnings = Stream.concat(Stream.ofNullable(before), Stream.of(status))
                .flatMap(each -> Stream.ofNullable(each.warnings()).flatMap(List::stream))
                .distinct()
                .limit(MAX_WARNINGS)
                .toList();
        Map<String, Change> changes = new LinkedHashMap<>();
        Stream.ofNullable(before)
                .flatMap(each -> Stream.ofNullable(each.changes()).flatMap(List::stream))
                .filter(change -> change.action().equals("Restored"))
                .forEach(change -> changes.put(change.object(), change));
        if (changes.isEmpty()) {
            return status.withWarnings(warnings);
        }
        Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .forEach(change -> changes.merge(
                        change.object(), change, (old, now) -> now.action().equals("Skipped") ? old : now));
        return status.withChanges(List.copyOf(changes.values())).withWarnings(warnings);
    }

    private Restore.Status attemptRestore(Restore restore, TaskRetries<Restore.Status> retries) {
        Restore.Status before = restore.getStatus();
        try (Repository repository = locationResolver.open(restore)) {
            List<String> warnings = new ArrayList<>();
            RunId id = selectedRun(restore)
                    .map(run -> before != null && before.run() != null ? run : repository.resolveRunId(run))
                    .orElseGet(() -> chooseRun(repository, restore, warnings::add));
            Restore.Status started = before != null && ClusterRestorer.isInHookPhase(before)
                    ? before
                    : mergePreviousAttempts(
                            before,
                            new Restore.Status("reading the backup", id.name(), null, null, null, null, null, null)
                                    .withWarnings(warnings));
            try (RunReader reader = repository.openRun(id)) {
                restoreHistory.rejectDuplicate(restore);
                if (before == null || before.run() == null) {
                    retries.checkpoint(started);
                } else {
                    backupEngine.deleteLeftoverPods(restore.getMetadata().getUid());
                }
                AtomicLong stored = new AtomicLong(countRestoredVolumesAndDumps(started));
                return mergePreviousAttempts(started, backupEngine.restore(restore, reader, step -> {
                    Restore.Status status = mergePreviousAttempts(started, step);
                    long restored = countRestoredVolumesAndDumps(status);
                    if (stored.getAndSet(restored) < restored) {
                        retries.checkpoint(status);
                    } else {
                        retries.report(status);
                    }
                }));
            }
        }
    }

    /** Counts the volumes and dumps that have been restored. */
    private static long countRestoredVolumesAndDumps(Restore.Status status) {
        return Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals("Restored"))
                .count();
    }

    /** Returns the run that the Restore has selected or specifies. */
    static Optional<RunId> selectedRun(Restore restore) {
        return Optional.ofNullable(restore.getStatus())
                .map(Restore.Status::run)
                .or(() -> Optional.ofNullable(restore.getSpec().run()))
                .map(run -> new RunId(qualifiedBackupName(restore), run));
    }

    private static String qualifiedBackupName(Restore restore) {
        String backup = restore.getSpec().backup();
        return backup.contains("/") ? backup : restore.getMetadata().getNamespace() + "/" + backup;
    }

    /** A drill always takes the newest verified run, because that is the one that it has to prove. */
    private RunId chooseRun(Repository repository, Restore restore, Consumer<String> warnings) {
        String series = qualifiedBackupName(restore);
        Run newest = repository
                .findNewestVerifiedRun(series, warnings)
                .orElseThrow(() -> new RepositoryException(
                        Reason.Missing,
                        "the location has no verified run of Backup %s; set spec.run to restore an unverified one"
                                .formatted(series)));
        if (restore.getSpec().drill() != null) {
            return newest.id();
        }
        String[] name = series.split("/", 2);
        RunSelector selector = new RunSelector(repository, warnings);
        selector.requireUnambiguous(
                newest,
                api.get(Backup.class, name[0], name[1])
                        .map(backup -> backup.getSpec().takeover())
                        .orElse(null));
        return selector.preferRunWithVolumes(newest, restore.getSpec()).id();
    }
}

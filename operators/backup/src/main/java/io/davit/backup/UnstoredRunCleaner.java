package io.davit.backup;

import io.davit.crds.backup.BackupRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Expires BackupRuns that have no stored backup, and so are not subject to retention: failed runs and Git exports. The
 * latest ten are kept for a week for inspection.
 */
final class UnstoredRunCleaner {

    private static final int HISTORY_LIMIT = 10;
    private static final Duration MAX_AGE = Duration.ofDays(7);

    private UnstoredRunCleaner() {}

    /**
     * @param runs the runs of one Backup
     */
    static List<BackupRun> selectForDeletion(List<BackupRun> runs, Instant now) {
        List<BackupRun> finished = runs.stream()
                .filter(UnstoredRunCleaner::hasNoStoredBackup)
                .sorted(Comparator.comparing(RunStatus::endTime).reversed())
                .toList();
        return IntStream.range(0, finished.size())
                .filter(i -> i >= HISTORY_LIMIT
                        || RunStatus.endTime(finished.get(i)).plus(MAX_AGE).isBefore(now))
                .mapToObj(finished::get)
                .toList();
    }

    private static boolean hasNoStoredBackup(BackupRun run) {
        BackupRun.Status status = run.getStatus();
        return status != null
                && (status.failure() != null || (status.completionTime() != null && status.verification() == null));
    }
}

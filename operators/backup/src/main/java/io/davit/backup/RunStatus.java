package io.davit.backup;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.BackupRun.Status;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Transfer;
import io.davit.locations.TaskRetries;
import io.davit.operator.TaskState;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds and interprets the status of a BackupRun. */
final class RunStatus {

    private static final int MAX_LISTED_VOLUMES = 100;

    private RunStatus() {}

    static Status of(String progress) {
        return new Status(progress, null, null, null, null, null, null, null, null, null);
    }

    /** Returns the status while the backup is being written. */
    static Status of(String progress, Instant started, RunWriter writer, Transfer transfer) {
        return new Status(
                progress,
                truncateToSeconds(started),
                null,
                null,
                writer.totalBytes(),
                writer.storedBytes(),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                transfer.bytesDone() == 0 && transfer.totalBytes() == null ? null : transfer);
    }

    /** Returns the status while the backup is being verified. */
    static Status of(String progress, Run run) {
        return of(progress, run, null);
    }

    /** Returns the latest status of the task, with its failure. */
    static Optional<Status> of(TaskState<Status> task) {
        return task.status()
                .filter(RunStatus::isFinished)
                .or(() -> TaskRetries.toStatusFailure(task)
                        .map(failure -> failedStatus(task.status().orElse(null), failure)))
                .or(task::status);
    }

    /** Returns the final status. */
    static Status of(Run run) {
        return of(
                summary(run)
                        + (run.isPartial() ? ", " + MissingResources.summary(MissingResources.read(run)) : "")
                        + omittedVolumesSuffix(run),
                run,
                run.verification().map(Verification::time).orElse(run.completed()));
    }

    private static Status of(String progress, Run run, @Nullable Instant endTime) {
        String revision = RunMetadata.revision(run);
        Optional<Verification> partial =
                run.verification().filter(verification -> verification.unrestorableCount() > 0);
        DataSummary data = DataSummary.of(run);
        List<String> covered = VolumeCoverage.coveredVolumes(run).stream()
                .limit(MAX_LISTED_VOLUMES)
                .map(DataPath::toString)
                .toList();
        List<String> warnings = RunWarnings.read(run);
        return new Status(
                progress,
                truncateToSeconds(run.started()),
                endTime == null ? null : truncateToSeconds(endTime),
                RunMetadata.objectCount(run),
                run.bytes(),
                run.storedBytes(),
                revision.isEmpty() ? null : revision,
                RunMetadata.revisionSkew(run),
                run.verification().map(RunStatus::toVerificationStatus).orElse(null),
                null,
                partial.map(Verification::unrestorableCount).orElse(null),
                partial.map(verification -> verification.unrestorableObjects().stream()
                                .map(each -> new BackupRun.UnrestorableObject(each.object(), each.cause()))
                                .toList())
                        .orElse(null),
                null,
                run.isPartial() ? MissingResources.read(run) : null,
                zeroToNull(data.volumeCount()),
                zeroToNull(data.omittedVolumes()),
                covered.isEmpty() ? null : covered,
                zeroToNull(RunWarnings.count(run)),
                warnings.isEmpty() ? null : warnings,
                null);
    }

    private static @Nullable Long zeroToNull(long count) {
        return count == 0 ? null : count;
    }

    private static BackupRun.Verification toVerificationStatus(Verification verification) {
        return new BackupRun.Verification(
                truncateToSeconds(verification.time()),
                verification.passed(),
                verification.comparedCount(),
                verification.message());
    }

    static Status failedStatus(@Nullable Status before, Failure failure) {
        Instant started = before == null ? null : before.startTime();
        return new Status(
                "failed: " + failure.message()
                        + (started == null || before == null ? "" : " (last step: " + before.progress() + ")"),
                started,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                failure);
    }

    /** Returns the status of a completed run that its location no longer has. */
    static Status lostStatus(Status before) {
        String message = "the run is not in the Backup's location";
        return new Status(
                "verification failed: " + message,
                before.startTime(),
                before.completionTime(),
                before.objects(),
                before.bytes(),
                before.storedBytes(),
                before.revision(),
                before.skew(),
                new BackupRun.Verification(
                        Objects.requireNonNull(before.verification()).time(), false, 0, message),
                null);
    }

    /** Returns when a finished run completed or failed. */
    static Instant endTime(BackupRun run) {
        Failure failure = run.getStatus().failure();
        return failure != null
                ? failure.time()
                : Objects.requireNonNull(run.getStatus().completionTime());
    }

    private static String summary(Run run) {
        return run.verification()
                .map(verification -> verification.passed()
                        ? "verified"
                                + (verification.unrestorableCount() == 0
                                        ? ""
                                        : ", %d unrestorable".formatted(verification.unrestorableCount()))
                        : "verification failed: " + verification.message())
                .orElse("exported to Git, not verified");
    }

    private static String omittedVolumesSuffix(Run run) {
        long count = DataSummary.of(run).omittedVolumes();
        return count == 0 ? "" : ", without the data of %d %s".formatted(count, count == 1 ? "PVC" : "PVCs");
    }

    /** Returns whether the run has finished. */
    static boolean isFinished(BackupRun run) {
        return isFinished(run.getStatus());
    }

    static boolean isFinished(@Nullable Status status) {
        return status != null && (status.failure() != null || status.completionTime() != null);
    }

    /** Returns whether the backup is complete and, unless it is a Git export, verified. */
    static boolean isSuccessful(BackupRun run) {
        Status status = run.getStatus();
        return status != null
                && status.failure() == null
                && !isPartial(status)
                && status.completionTime() != null
                && (status.verification() == null || status.verification().passed());
    }

    /** An absent list is read as an empty one. */
    static boolean isPartial(Status status) {
        return status.missing() != null && !status.missing().isEmpty();
    }

    static boolean isVerified(BackupRun run) {
        Status status = run.getStatus();
        return status != null
                && status.verification() != null
                && status.verification().passed()
                && status.completionTime() != null;
    }

    static Condition verifiedCondition(@Nullable Status status) {
        Failure failure = status == null ? null : status.failure();
        if (failure != null) {
            return newVerifiedCondition("False", failure.reason(), failure.message());
        }
        BackupRun.Verification verification = status == null ? null : status.verification();
        if (verification == null && status != null && status.completionTime() != null) {
            return newVerifiedCondition("Unknown", "Files", "Git exports are not verified");
        }
        if (verification == null) {
            return newVerifiedCondition("Unknown", "Progressing", "The backup has not been verified yet");
        }
        boolean partial = status != null && status.unrestorable() != null;
        boolean missing = status != null && isPartial(status);
        return newVerifiedCondition(
                verification.passed() ? "True" : "False",
                !verification.passed() ? "Different" : missing ? "Partial" : partial ? "PartlyRestored" : "Restored",
                "%s, at %s".formatted(verification.message(), verification.time()));
    }

    private static Condition newVerifiedCondition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType("Verified")
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    private static Instant truncateToSeconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}

package io.davit.backup;

import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds and interprets the status of a BackupRun. */
final class RunStatus {

    private RunStatus() {}

    static Status of(String progress) {
        return new Status(progress, null, null, null, null, null, null, null, null, null);
    }

    /** Returns the status while the backup is being written. */
    static Status of(String progress, Instant started, RunWriter writer, Transfer transfer) {
        return new Status(
                progress,
                seconds(started),
                null,
                null,
                writer.bytes(),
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
                transfer.bytesDone() == 0 && transfer.totalBytes() == null ? null : transfer);
    }

    /** Returns the status while the backup is being verified. */
    static Status of(String progress, Run copy) {
        return of(progress, copy, null);
    }

    /** Returns the latest status of the task, with its failure. */
    static Optional<Status> of(TaskState<Status> task) {
        return task.status()
                .filter(RunStatus::hasEnded)
                .or(() -> TaskRetries.failure(task)
                        .map(failure -> failed(task.status().orElse(null), failure)))
                .or(task::status);
    }

    /** Returns the final status. */
    static Status of(Run copy) {
        return of(
                summary(copy)
                        + (copy.isPartial() ? ", " + MissingResources.summary(MissingResources.of(copy)) : "")
                        + omittedVolumes(copy),
                copy,
                copy.verification().map(Verification::time).orElse(copy.completed()));
    }

    private static Status of(String progress, Run copy, @Nullable Instant ended) {
        String revision = RunMetadata.revision(copy);
        Optional<Verification> partial = copy.verification().filter(test -> test.unrestorable() > 0);
        DataSummary data = DataSummary.of(copy);
        List<String> warnings = RunWarnings.of(copy);
        return new Status(
                progress,
                seconds(copy.started()),
                ended == null ? null : seconds(ended),
                RunMetadata.objects(copy),
                copy.bytes(),
                copy.storedBytes(),
                revision.isEmpty() ? null : revision,
                RunMetadata.skew(copy),
                copy.verification().map(RunStatus::of).orElse(null),
                null,
                partial.map(Verification::unrestorable).orElse(null),
                partial.map(test -> test.unrestorableObjects().stream()
                                .map(each -> new BackupRun.UnrestorableObject(each.object(), each.cause()))
                                .toList())
                        .orElse(null),
                null,
                copy.isPartial() ? MissingResources.of(copy) : null,
                unlessZero(data.volumes()),
                unlessZero(data.omittedVolumes()),
                unlessZero(RunWarnings.count(copy)),
                warnings.isEmpty() ? null : warnings,
                null);
    }

    private static @Nullable Long unlessZero(long count) {
        return count == 0 ? null : count;
    }

    private static BackupRun.Verification of(Verification test) {
        return new BackupRun.Verification(seconds(test.time()), test.passed(), test.compared(), test.message());
    }

    static Status failed(@Nullable Status before, Failure failure) {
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

    private static String summary(Run copy) {
        return copy.verification()
                .map(test -> test.passed()
                        ? "verified"
                                + (test.unrestorable() == 0 ? "" : ", %d unrestorable".formatted(test.unrestorable()))
                        : "verification failed: " + test.message())
                .orElse("exported to Git, not verified");
    }

    private static String omittedVolumes(Run copy) {
        long count = DataSummary.of(copy).omittedVolumes();
        return count == 0 ? "" : ", without the data of %d %s".formatted(count, count == 1 ? "PVC" : "PVCs");
    }

    /** Returns whether the run has finished. */
    static boolean hasEnded(BackupRun run) {
        return hasEnded(run.getStatus());
    }

    static boolean hasEnded(@Nullable Status status) {
        return status != null && (status.failure() != null || status.completionTime() != null);
    }

    /** Returns whether the backup is complete and, unless it is a Git export, verified. */
    static boolean isGood(BackupRun run) {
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

    static Condition verified(@Nullable Status status) {
        Failure failure = status == null ? null : status.failure();
        if (failure != null) {
            return condition("False", failure.reason(), failure.message());
        }
        BackupRun.Verification test = status == null ? null : status.verification();
        if (test == null && status != null && status.completionTime() != null) {
            return condition("Unknown", "Files", "Git exports are not verified");
        }
        if (test == null) {
            return condition("Unknown", "Progressing", "The backup has not been verified yet");
        }
        boolean partial = status != null && status.unrestorable() != null;
        boolean missing = status != null && isPartial(status);
        return condition(
                test.passed() ? "True" : "False",
                !test.passed() ? "Different" : missing ? "Partial" : partial ? "PartlyRestored" : "Restored",
                "%s, at %s".formatted(test.message(), test.time()));
    }

    private static Condition condition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType("Verified")
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}

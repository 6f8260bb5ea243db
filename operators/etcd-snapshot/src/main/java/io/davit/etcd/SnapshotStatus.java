package io.davit.etcd;

import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshot.Status;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.operator.TaskState;
import io.davit.repository.run.Run;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds and interprets the status of an EtcdSnapshot. */
final class SnapshotStatus {

    private SnapshotStatus() {}

    static Status of(String progress) {
        return new Status(progress, null, null, null, null, null, null, null, null, null);
    }

    static Status of(Run run) {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        Optional<Verification> test = run.verification();
        String caveat = metadata.unsupportedVersion().map(", but "::concat).orElse("");
        return new Status(
                test.map(result -> result.passed() ? "verified" + caveat : "verification failed: " + result.message())
                        .orElse("verifying the snapshot"),
                run.started().truncatedTo(ChronoUnit.SECONDS),
                test.map(result -> result.time().truncatedTo(ChronoUnit.SECONDS))
                        .orElse(null),
                metadata.revision(),
                run.bytes(),
                run.storedBytes(),
                metadata.endpoint(),
                test.map(result -> toVerificationStatus(result, caveat)).orElse(null),
                null,
                null);
    }

    private static BackupRun.Verification toVerificationStatus(Verification verification, String caveat) {
        return new BackupRun.Verification(
                verification.time().truncatedTo(ChronoUnit.SECONDS),
                verification.passed(),
                verification.comparedCount(),
                verification.message() + (verification.passed() ? caveat : ""));
    }

    /** Returns the status of a completed snapshot whose stored data has been deleted. */
    static Status dataMissingStatus(Status before, Instant now, String message) {
        return new Status(
                "verification failed: " + message,
                before.startTime(),
                before.completionTime(),
                before.revision(),
                before.bytes(),
                before.storedBytes(),
                before.endpoint(),
                new BackupRun.Verification(now.truncatedTo(ChronoUnit.SECONDS), false, 0, message),
                null,
                null);
    }

    static Status failedStatus(Failure failure) {
        return new Status("failed: " + failure.message(), null, null, null, null, null, null, null, failure, null);
    }

    /** Returns the status of a task that failed without returning one, for example because it was cancelled. */
    static Optional<Status> findAbortedStatus(TaskState<Status> task) {
        return task.failure()
                .filter(_ -> verifiedCondition(task.status().orElse(null))
                        .getStatus()
                        .equals("Unknown"))
                .map(cause -> failedStatus(new Failure(cause.time(), cause.reason(), cause.message())));
    }

    static boolean isFinished(EtcdSnapshot snapshot) {
        return finishTime(snapshot).isPresent();
    }

    /** Returns when the snapshot completed or failed. */
    static Optional<Instant> finishTime(EtcdSnapshot snapshot) {
        Status status = snapshot.getStatus();
        if (status == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                status.failure() == null
                        ? status.completionTime()
                        : status.failure().time());
    }

    static boolean isVerified(EtcdSnapshot snapshot) {
        Status status = snapshot.getStatus();
        return status != null
                && status.verification() != null
                && status.verification().passed();
    }

    static Instant startTime(EtcdSnapshot snapshot) {
        Instant started =
                snapshot.getStatus() == null ? null : snapshot.getStatus().startTime();
        return started == null ? Instant.parse(snapshot.getMetadata().getCreationTimestamp()) : started;
    }

    static Condition verifiedCondition(@Nullable Status status) {
        Failure failure = status == null ? null : status.failure();
        if (failure != null) {
            return newVerifiedCondition("False", failure.reason(), failure.message());
        }
        BackupRun.Verification verification = status == null ? null : status.verification();
        if (verification == null) {
            return newVerifiedCondition("Unknown", "Progressing", "The snapshot has not been verified yet");
        }
        return newVerifiedCondition(
                verification.passed() ? "True" : "False",
                verification.passed() ? "Restored" : "Different",
                verification.message());
    }

    private static Condition newVerifiedCondition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType("Verified")
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}

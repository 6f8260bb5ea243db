package io.davit.etcd.repository;

import io.davit.repository.run.Run;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state that a user wants to restore. If nothing is set, it is the latest recorded state.
 *
 * @param snapshot the name of the snapshot to start from
 * @param revision the last revision to restore
 * @param time changes made after this time are not restored; ignored if a revision is set
 */
public record RecoveryTarget(
        @Nullable String snapshot,
        @Nullable Long revision,
        @Nullable Instant time) {

    boolean canStartFrom(Run run) {
        return (snapshot == null ? run.isVerified() : run.id().name().equals(snapshot)) && isAtOrAfter(run);
    }

    boolean isAtOrAfter(Run run) {
        return revision == null
                ? includes(SnapshotMetadata.timeOf(run))
                : SnapshotMetadata.of(run).revision() <= revision;
    }

    boolean includes(Instant instant) {
        return time == null || !instant.isAfter(time);
    }

    /** Returns a description such as {@code verified snapshot at or before revision 7}. */
    String describe() {
        return (snapshot == null ? "verified snapshot" : "snapshot " + snapshot)
                + (revision != null
                        ? " at or before revision " + revision
                        : time != null ? " at or before " + time : "");
    }
}

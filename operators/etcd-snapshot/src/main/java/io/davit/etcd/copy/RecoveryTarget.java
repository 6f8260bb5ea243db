package io.davit.etcd.copy;

import io.davit.repository.run.Run;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a user asks to restore. With nothing set, it is the latest state that was recorded.
 *
 * @param snapshot the name of the snapshot to start from
 * @param revision the last revision to restore
 * @param time no change that was made later is restored; ignored if there is a revision
 */
public record RecoveryTarget(
        @Nullable String snapshot,
        @Nullable Long revision,
        @Nullable Instant time) {

    boolean canStartFrom(Run run) {
        return (snapshot == null ? run.isVerified() : run.id().name().equals(snapshot))
                && (revision == null
                        ? includes(run.started())
                        : SnapshotFacts.of(run).revision() <= revision);
    }

    boolean includes(Instant instant) {
        return time == null || !instant.isAfter(time);
    }

    /** Such as {@code verified snapshot at or before revision 7}. */
    String describe() {
        return (snapshot == null ? "verified snapshot" : "snapshot " + snapshot)
                + (revision != null
                        ? " at or before revision " + revision
                        : time != null ? " at or before " + time : "");
    }
}

package io.davit.etcd.repository;

import io.davit.etcd.change.StateTime;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A restorable state of etcd: a snapshot plus the changes up to a revision. */
public record RecoveryPoint(Run run, long revision, StateTime time) {

    /**
     * Returns the token for a cluster that starts from this state. etcd derives the cluster ID from the token, so
     * members that were restored to different states reject each other.
     *
     * @param prefix sets the cluster apart from others with the same state
     */
    public String clusterToken(String prefix, long continuedRevision) {
        return "%s/%s/%d/%d/%d"
                .formatted(
                        prefix,
                        run.id(),
                        SnapshotMetadata.of(run).reportedHash().hash(),
                        revision,
                        continuedRevision);
    }

    /** Returns a warning if this is the result for a time, but may lack changes that were made before that time. */
    public Optional<String> warningFor(@Nullable Instant requested) {
        return requested == null || time instanceof StateTime.Proven
                ? Optional.empty()
                : Optional.of(
                        "an earlier release recorded this period, so changes between the restored state and %s may be missing"
                                .formatted(requested));
    }

    static EtcdException corruptionException(String damage, Run run, long intact) {
        return new EtcdException(
                Reason.Damaged,
                "%s. The last intact revision is %d. %s".formatted(damage, intact, restoreHint(run, intact)));
    }

    static String restoreHint(Run run, long revision) {
        return "To restore it and omit later changes, specify snapshot %s and set --to-revision (spec.toRevision in an EtcdRestore) to %d"
                .formatted(run.id().name(), revision);
    }
}

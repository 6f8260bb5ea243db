package io.davit.etcd.repository;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.run.Run;

/** A restorable state of etcd: a snapshot plus the changes up to a revision. */
public record RecoveryPoint(Run run, long revision) {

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

package io.davit.etcd;

import io.davit.copies.RestartCounter;
import io.davit.copies.location.ClusterIdentity;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/** Reconciles EtcdSnapshots: takes the snapshot and verifies it with a test restore. */
@Operator
@RbacRule(
        resources = "secrets",
        verbs = {"get", "create"})
@RbacRule(apiGroups = "davit.io", resources = "backuplocations", verbs = "get")
@RbacRule(resources = "namespaces", resourceNames = "kube-system", verbs = "list", allNamespaces = true)
@RbacRule(
        apiGroups = "coordination.k8s.io",
        resources = "leases",
        resourceNames = ClusterIdentity.LEASE,
        verbs = {"get", "update"},
        allNamespaces = true)
@RbacRule(apiGroups = "coordination.k8s.io", resources = "leases", verbs = "create", allNamespaces = true)
public final class EtcdSnapshotController {

    private final SnapshotTask snapshotTask;
    private final EtcdMetrics meters;

    EtcdSnapshotController(SnapshotTask snapshotTask, EtcdMetrics meters) {
        this.snapshotTask = snapshotTask;
        this.meters = meters;
    }

    @External(keep = true, every = "1d")
    EtcdSnapshot.Status take(EtcdSnapshot snapshot, Progress<EtcdSnapshot.Status> progress) {
        EtcdSnapshot.Status status = snapshotTask.take(snapshot, progress::report);
        if (!SnapshotStatus.hasEnded(snapshot)) {
            meters.ended(snapshot, status);
        }
        return status;
    }

    /**
     * Prevents a failed snapshot from becoming {@code Ready}. The condition's message starts with this method's name.
     */
    @External(keep = true, every = "1d")
    void failed(EtcdSnapshot snapshot, EtcdSnapshot.Status take) {
        if (take.failure() != null) {
            throw new Stalled(take.failure().reason(), take.failure().message());
        }
        if (take.verification() != null && !take.verification().passed()) {
            throw new Stalled("Different", take.verification().message());
        }
    }

    /** Reports in the conditions that the operator restarted during the snapshot. */
    @External(keep = true, every = "1d")
    void restarted(EtcdSnapshot snapshot, Optional<EtcdSnapshot.Status> take) {
        Optional<Integer> count = take.filter(status -> status.completionTime() == null && status.failure() == null)
                .map(EtcdSnapshot.Status::restarts);
        if (count.isPresent()) {
            throw RestartCounter.notice(count.get());
        }
    }

    @Reported
    Optional<EtcdSnapshot.Status> status(EtcdSnapshot snapshot, Optional<EtcdSnapshot.Status> take) {
        return take;
    }

    @Reported
    Condition verified(EtcdSnapshot snapshot, Optional<EtcdSnapshot.Status> take) {
        return SnapshotStatus.verified(take.orElse(snapshot.getStatus()));
    }
}

package io.davit.etcd;

import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.locations.location.ClusterIdentity;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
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
        resourceNames = ClusterIdentity.LEASE_NAME,
        verbs = {"get", "update"},
        allNamespaces = true)
@RbacRule(apiGroups = "coordination.k8s.io", resources = "leases", verbs = "create", allNamespaces = true)
public final class EtcdSnapshotController {

    private final SnapshotTask snapshotTask;
    private final EtcdMetrics metrics;

    EtcdSnapshotController(SnapshotTask snapshotTask, EtcdMetrics metrics) {
        this.snapshotTask = snapshotTask;
        this.metrics = metrics;
    }

    @Task
    EtcdSnapshot.Status take(EtcdSnapshot snapshot, TaskContext<EtcdSnapshot.Status> task) {
        EtcdSnapshot.Status status = snapshotTask.takeSnapshot(snapshot, task);
        metrics.recordFinished(snapshot, status);
        return status;
    }

    @Ready
    boolean completed(EtcdSnapshot snapshot, EtcdSnapshot.Status take) {
        Condition verified = SnapshotStatus.verifiedCondition(take);
        if (verified.getStatus().equals("False")) {
            throw new Stalled(verified.getReason(), verified.getMessage());
        }
        return take.completionTime() != null;
    }

    @External(keep = true, every = "1d", awaited = false)
    EtcdSnapshot.Status recheck(
            EtcdSnapshot snapshot, EtcdSnapshot.Status take, Progress<EtcdSnapshot.Status> background)
            throws InterruptedException {
        snapshot.setStatus(take);
        return snapshotTask.refreshStatus(snapshot);
    }

    @Reported
    Optional<EtcdSnapshot.Status> status(
            EtcdSnapshot snapshot, TaskState<EtcdSnapshot.Status> take, Optional<EtcdSnapshot.Status> recheck) {
        Optional<EtcdSnapshot.Status> aborted = SnapshotStatus.findAbortedStatus(take);
        aborted.ifPresent(status -> metrics.recordFinished(snapshot, status));
        return aborted.or(() -> recheck)
                .or(take::status)
                .map(status -> take.failedAttempts() == 0 ? status : status.withRestarts(take.failedAttempts()));
    }

    @Reported
    Condition verified(
            EtcdSnapshot snapshot, TaskState<EtcdSnapshot.Status> take, Optional<EtcdSnapshot.Status> recheck) {
        return SnapshotStatus.verifiedCondition(SnapshotStatus.findAbortedStatus(take)
                .or(() -> recheck)
                .or(take::status)
                .orElse(null));
    }
}

package io.davit.backup;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.capture.CaptureContext;
import io.davit.backup.capture.CaptureResult;
import io.davit.backup.drill.DrillRunner;
import io.davit.backup.hook.BackupHooks;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.verification.BackupVerifier;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.locations.FailureCause;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.operator.RbacRule;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up from and restores into a cluster. Permissions for exec and for restoring are granted separately, where they
 * are needed.
 */
@RbacRule(
        apiGroups = "*",
        resources = "*",
        verbs = {"get", "list"},
        allNamespaces = true)
@RbacRule(
        apiGroups = "snapshot.storage.k8s.io",
        resources = {"volumesnapshots", "volumesnapshotcontents"},
        verbs = {"create", "patch", "delete"},
        allNamespaces = true)
@RbacRule(apiGroups = "davit.io", resources = "backups", verbs = "patch")
record ClusterBackupEngine(KubernetesClient client, ClusterClient api, Clock clock, DataMover dataMover)
        implements BackupEngine {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterBackupEngine.class);

    ClusterBackupEngine(KubernetesClient client, ClusterClient api, Clock clock) {
        this(client, api, clock, DataMover.DEFAULT);
    }

    @Override
    public CaptureResult capture(Backup backup, RunWriter run, CaptureContext context) {
        return new BackupCapture(client, api, dataMover).capture(backup, run, context);
    }

    @Override
    public void runPendingHooks(Backup backup, String runUid) {
        new BackupHooks(client, api).runPendingPostHooks(backup, runUid);
    }

    @Override
    public Verification verify(RunReader run) {
        return new BackupVerifier(clock, false).verify(run);
    }

    @Override
    public Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress) {
        return restore.getSpec().drill() == null
                ? new ClusterRestorer(client, api, dataMover).restore(restore, run, progress)
                : new DrillRunner(client, api, dataMover, clock, restore).run(run, progress);
    }

    @Override
    public void deleteLeftoverPods(String owner) {
        try {
            new ExecPods(client, owner).deleteLeftoverPods();
        } catch (KubernetesClientException e) {
            LOG.warn("Could not delete the leftover pods of {}: {}", owner, FailureCause.describe(e));
        }
    }
}

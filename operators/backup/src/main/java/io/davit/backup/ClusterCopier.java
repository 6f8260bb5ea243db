package io.davit.backup;

import io.davit.backup.capture.Capture;
import io.davit.backup.capture.Captured;
import io.davit.backup.restore.Restoration;
import io.davit.backup.verification.Verifier;
import io.davit.copies.Trouble;
import io.davit.copies.command.DataMover;
import io.davit.copies.command.Pods;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.operator.RbacRule;
import io.davit.operator.runtime.api.ApiClient;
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
record ClusterCopier(KubernetesClient client, ApiClient api, Clock clock, DataMover mover) implements Copier {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterCopier.class);

    ClusterCopier(KubernetesClient client, ApiClient api, Clock clock) {
        this(client, api, clock, DataMover.DEFAULT);
    }

    @Override
    public Captured capture(Backup backup, RunWriter run, Consumer<String> progress) {
        return new Capture(client, api, mover).copy(backup, run, progress);
    }

    @Override
    public Verification verify(RunReader run) {
        return new Verifier(clock).verify(run);
    }

    @Override
    public Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress) {
        return new Restoration(client, api, mover).restore(restore, run, progress);
    }

    @Override
    public void deleteLeftoverPods(String owner) {
        try {
            new Pods(client, owner).deleteLeftovers();
        } catch (KubernetesClientException e) {
            LOG.warn("Could not delete the leftover pods of {}: {}", owner, Trouble.describe(e));
        }
    }
}

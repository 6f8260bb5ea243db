package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.copies.BackupException;
import io.davit.copies.command.DataMover;
import io.davit.copies.command.ExecPods;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Restores a run into a cluster.
 *
 * <p>Objects are created or replaced rather than applied, because server-side apply would keep fields added since the
 * backup, such as the bad ConfigMap key that prompted the restore.
 */
public final class ClusterRestorer {

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover mover;

    /**
     * @param api a client for the same cluster as {@code client}
     */
    public ClusterRestorer(KubernetesClient client, ClusterClient api) {
        this(client, api, DataMover.DEFAULT);
    }

    public ClusterRestorer(KubernetesClient client, ClusterClient api, DataMover mover) {
        this.client = client;
        this.api = api;
        this.mover = mover;
    }

    /**
     * Performs the restore. It resumes an interrupted one, because objects that already match the backup are skipped.
     *
     * @param progress receives periodic updates; the last one must be stored in the Restore's status before a retry
     * @throws BackupException if nothing can be restored, or nothing may be changed
     */
    public Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress) {
        boolean dryRun = restore.getSpec().dryRun();
        String name = run.run().id().name();
        RestoreFilter restoreFilter = RestoreFilter.of(restore.getSpec());
        ClusterObjects cluster = new ClusterObjects(api, dryRun);
        ObjectPreparer objectPreparer =
                new ObjectPreparer(ForeignSchedules.suspended(run, api), restoreFilter, cluster);
        Map<String, Entry> data = data(run);

        RestoreProgress beginning = new RestoreProgress(name, 0, progress);
        beginning.begin("comparing the backup with the cluster");
        RestorePlan plan = new RestorePlan(restoreFilter, cluster, objectPreparer);
        List<PlannedAction> planned = plan.all(run);
        if (!dryRun && awaitLeavingNamespaces(planned, cluster, beginning)) {
            planned = plan.all(run);
        }
        List<DataPath> paths = wanted(data.keySet(), planned, restoreFilter);
        RestoreProgress restoreProgress = new RestoreProgress(name, planned.size(), progress);
        MissingResources.of(run.run())
                .forEach(missing ->
                        restoreProgress.warn("the backup is partial, without %s: %s; an earlier run may have them"
                                .formatted(missing.resource(), missing.cause())));
        UnmatchedFilters.warnings(restoreFilter, planned, paths).forEach(restoreProgress::warn);
        if (!dryRun) {
            refuseConflicts(planned, restoreProgress);
        }
        new WriteAccessCheck(client).require(planned);

        OwnerReferenceMapper owners = new OwnerReferenceMapper(
                planned.stream().map(PlannedAction::uid).collect(Collectors.toSet()), cluster::isOwner);

        String uid = Objects.requireNonNullElseGet(
                restore.getMetadata().getUid(), () -> UUID.randomUUID().toString());
        DataRestorer applications =
                new DataRestorer(client, api, pods(restore, uid), run, data, restoreFilter, restoreProgress, dryRun);
        RestorableVolumes volumes = RestorableVolumes.of(paths, applications::isSnapshot, name, uid);
        planned = planned.stream()
                .map(each -> volumes.withoutReplaced(each, objectPreparer))
                .toList();
        VolumeBinding binding = new VolumeBinding(cluster, volumes, planned, restoreProgress);
        ObjectWriter writer =
                new ObjectWriter(cluster, objectPreparer, restoreFilter, owners, plan, binding, restoreProgress);
        RestoreExecutor restoreExecutor = new RestoreExecutor(
                planned,
                cluster,
                writer,
                restoreProgress,
                dryRun,
                object -> applications.obstacle(object, () -> objectPreparer.read(object.entry()), paths));
        restoreExecutor.all(() -> applications.volumes(paths, restore));
        applications.commands(paths, restore);
        return restoreProgress.end(dryRun);
    }

    /** A Restore from the command line does not exist in the cluster and has no UID. */
    private ExecPods pods(Restore restore, String uid) {
        var metadata = restore.getMetadata();
        ExecPods.Requester requester = metadata.getUid() == null
                ? null
                : new ExecPods.Requester("Restore", metadata.getNamespace(), metadata.getName());
        return new ExecPods(client, uid, requester, mover);
    }

    /** Returns the entries that are not API objects. */
    private static Map<String, Entry> data(RunReader run) {
        try (var entries = run.entries()) {
            return entries.filter(entry -> !entry.path().startsWith(ObjectPath.ROOT))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
    }

    private static List<DataPath> wanted(Set<String> data, List<PlannedAction> planned, RestoreFilter restoreFilter) {
        Set<String> objects =
                planned.stream().map(each -> each.from().toString()).collect(Collectors.toSet());
        return data.stream()
                .sorted()
                .map(DataPath::parse)
                .flatMap(Optional::stream)
                .filter(path -> restoreFilter.wants(path, objects))
                .toList();
    }

    /** Waits for terminating namespaces to be deleted, because nothing can be created in them. */
    private static boolean awaitLeavingNamespaces(
            List<PlannedAction> planned, ClusterObjects cluster, RestoreProgress restoreProgress) {
        boolean waited = false;
        for (PlannedAction each : planned) {
            if (each.to().resource().equals("namespaces")
                    && each.present() != null
                    && cluster.get(each.to())
                            .filter(present -> present.path("metadata").has("deletionTimestamp"))
                            .isPresent()) {
                restoreProgress.begin("waiting until namespace " + each.to().name() + " is deleted");
                cluster.awaitGone(
                        each.to(), Objects.requireNonNull(each.present()).uid());
                waited = true;
            }
        }
        return waited;
    }

    private static void refuseConflicts(List<PlannedAction> planned, RestoreProgress restoreProgress) {
        List<PlannedAction> conflicts =
                planned.stream().filter(each -> each.action() == Action.REFUSE).toList();
        if (!conflicts.isEmpty()) {
            conflicts.forEach(each -> restoreProgress.add(each.to().toString(), Outcome.Failed, each.detail()));
            restoreProgress.begin("nothing was changed");
            PlannedAction first = conflicts.getFirst();
            throw new BackupException(
                    "Conflict",
                    "%d objects already exist and differ, such as %s in %s. Nothing was changed: choose another conflictPolicy"
                            .formatted(conflicts.size(), first.to(), first.detail()));
        }
    }
}

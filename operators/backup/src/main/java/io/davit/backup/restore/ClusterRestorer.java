package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.crds.backup.Restore;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a run into a cluster, in {@linkplain RestoreStage stages}.
 *
 * <p>Objects are created or replaced rather than applied, because server-side apply would keep fields added since the
 * backup, such as the bad ConfigMap key that prompted the restore.
 */
public final class ClusterRestorer {

    private static final InstantSource CLOCK = InstantSource.system();

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover dataMover;
    private final int maxListedChanges;
    private final @Nullable String podOwner;

    /**
     * @param api a client for the same cluster as {@code client}
     */
    public ClusterRestorer(KubernetesClient client, ClusterClient api) {
        this(client, api, DataMover.DEFAULT);
    }

    public ClusterRestorer(KubernetesClient client, ClusterClient api, DataMover dataMover) {
        this(client, api, dataMover, RestoreProgress.MAX_LISTED_CHANGES, null);
    }

    private ClusterRestorer(
            KubernetesClient client,
            ClusterClient api,
            DataMover dataMover,
            int maxListedChanges,
            @Nullable String podOwner) {
        this.podOwner = podOwner;
        this.maxListedChanges = maxListedChanges;
        this.client = client;
        this.api = api;
        this.dataMover = dataMover;
    }

    /** Returns a restorer whose status lists every change, and so may be too large for the API server. */
    public ClusterRestorer withUnlimitedChangeList() {
        return new ClusterRestorer(client, api, dataMover, Integer.MAX_VALUE, podOwner);
    }

    /** Returns a restorer that replaces the data movers that a killed process with the same owner has left behind. */
    public ClusterRestorer withPodOwner(String owner) {
        return new ClusterRestorer(client, api, dataMover, maxListedChanges, owner);
    }

    /** Returns whether an earlier attempt restored the objects and data, so that only hooks remain. */
    public static boolean isInHookPhase(Restore.@Nullable Status status) {
        return status != null && status.hooks() != null && !status.hooks().isEmpty();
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
        PostRestoreHooks hooks = new PostRestoreHooks(client, restore, restoreFilter, CLOCK, progress);
        if (isInHookPhase(restore.getStatus())) {
            return hooks.resume(restore.getStatus());
        }
        Migration migration = new Migration(restore.getSpec());
        ClusterObjectClient clusterObjects = new ClusterObjectClient(api, dryRun);
        ObjectPreparer objectPreparer = new ObjectPreparer(
                ScheduleSuspendingRunReader.wrapIfFromOtherCluster(run, api), restoreFilter, migration, clusterObjects);
        Map<String, Entry> data = dataEntries(run);
        Advice advice = Advice.of(restore);
        Databases databases = Databases.of(run, restoreFilter.prerequisites(), restoreFilter.coveredVolumes());
        List<RunNames.Mismatch> mismatches =
                RunNames.of(run, databases, clusterObjects).findMismatches(restore.getSpec());
        List<String> planWarnings = new ArrayList<>(UnmatchedFilters.check(restoreFilter, mismatches, advice));

        RestoreProgress initialProgress = new RestoreProgress(name, 0, maxListedChanges, progress);
        initialProgress.beginStep("comparing the backup with the cluster");
        RestorePlanner plan = new RestorePlanner(restoreFilter, clusterObjects, objectPreparer);
        List<PlannedAction> planned = plan.planAll(run);
        if (!dryRun && awaitTerminatingNamespaces(planned, clusterObjects, initialProgress)) {
            planned = plan.planAll(run);
        }

        planned = SupersededObjects.omit(planned);
        planned = HelmHistories.omitMixed(planned, restoreFilter, clusterObjects, planWarnings::add);
        planned = PersistentVolumeFilter.of(run, databases, restore.getSpec(), api)
                .omitUnsafe(planned, objectPreparer, advice);
        Set<String> objects =
                planned.stream().map(each -> each.sourcePath().toString()).collect(Collectors.toSet());
        List<DataPath> deferred = restoreFilter.deferredData();
        Map<DataPath, String> missingVolumes = MissingVolumes.of(run, restoreFilter, objects, planWarnings::add);
        deferred.forEach(missingVolumes::remove);
        List<DataPath> requested = data.keySet().stream()
                .sorted()
                .flatMap(entry -> DataPath.parseDescriptorPath(entry).stream())
                .filter(path -> restoreFilter.includes(path, objects)
                        && !missingVolumes.containsKey(path)
                        && !deferred.contains(path))
                .toList();
        Map<DataPath, String> overlaps = DumpOverlaps.resolve(
                databases.all(),
                Stream.concat(requested.stream(), deferred.stream().filter(path -> !path.isVolume()))
                        .toList(),
                restore.getSpec(),
                advice);
        planWarnings.addAll(overlaps.values());
        List<DataPath> paths =
                requested.stream().filter(path -> !overlaps.containsKey(path)).toList();
        RestoreStages stages = new RestoreStages(
                planned,
                databases,
                Stream.concat(paths.stream(), deferred.stream()).toList(),
                restoreFilter);
        RestoreProgress restoreProgress = new RestoreProgress(name, stages.all().size(), maxListedChanges, progress);
        planWarnings.forEach(restoreProgress::warn);
        UnmatchedFilters.requireNamedObjectsExist(restoreFilter, planned, paths);
        hooks.requireRunnable(targetNamespaces(planned, paths, restoreFilter));
        planned.stream()
                .filter(each -> each.action() == Action.SKIP
                        && each.targetPath().resource().equals("namespaces"))
                .forEach(each -> warnOfMissingLabels(each, objectPreparer, clusterObjects, restoreProgress, advice));
        MissingResources.read(run.run())
                .forEach(missing ->
                        restoreProgress.warn("the backup is partial, without %s: %s; an earlier run may have them"
                                .formatted(missing.resource(), missing.cause())));
        UnmatchedFilters.warnings(restoreFilter, planned, paths, mismatches).forEach(restoreProgress::warn);
        if (advice != Advice.RECOVER_COMMAND) {
            // A recovery has reported these in its plan.
            migration
                    .unmatchedRuleWarnings(
                            advice.nameOf(Advice.Setting.STORAGE_CLASS_MAPPING),
                            advice.nameOf(Advice.Setting.REGISTRY_MAPPING))
                    .forEach(restoreProgress::warn);
        }
        if (!dryRun) {
            rejectConflicts(planned, restoreProgress, advice);
        }
        new WriteAccessCheck(client).requirePermissions(planned);

        OwnerReferenceMapper owners = new OwnerReferenceMapper(
                planned.stream()
                        .collect(Collectors.toMap(PlannedAction::uid, PlannedAction::sourcePath, (one, _) -> one)),
                restoreFilter::targetPath,
                clusterObjects::ownerExists);

        String uid = Objects.requireNonNullElseGet(
                restore.getMetadata().getUid(), () -> UUID.randomUUID().toString());
        RestoreTransferTracker transfer = dryRun
                ? RestoreTransferTracker.noop(CLOCK)
                : RestoreTransferTracker.of(
                        stages.all(),
                        paths.stream()
                                .filter(path -> stages.included().contains(RestoreStage.of(path, databases)))
                                .toList(),
                        data,
                        run.run(),
                        CLOCK,
                        restoreProgress::recordTransfer);
        ExecPods pods = newExecPods(restore, uid);
        DataMoverPlacement placement = new DataMoverPlacement(
                api,
                pods,
                new AccessChecker(client),
                new VolumeConsumers(run, clusterObjects, objectPreparer, restoreFilter, planned));
        DataRestorer dataRestorer = new DataRestorer(
                client,
                api,
                pods,
                placement,
                clusterObjects,
                stages,
                objectPreparer,
                restore,
                uid,
                paths,
                databases,
                run,
                data,
                restoreFilter,
                restoreProgress,
                transfer,
                migration);
        missingVolumes.forEach(dataRestorer::recordMissingVolume);
        RestorableVolumes volumes = RestorableVolumes.of(paths, databases, dataRestorer::snapshotSize, name, uid);
        VolumeBinding binding = new VolumeBinding(clusterObjects, volumes, planned, restoreProgress, advice);
        ObjectWriter writer = new ObjectWriter(
                clusterObjects, objectPreparer, restoreFilter, owners, plan, binding, restoreProgress, advice);
        new RestoreExecutor(
                        stages,
                        clusterObjects,
                        writer,
                        restoreProgress,
                        transfer,
                        dryRun,
                        dataRestorer,
                        new DatabaseStartup(api, stages, databases, restoreFilter, objectPreparer, restoreProgress))
                .restoreAll();
        if (restoreFilter.stages().stopAfter() == null) {
            dataRestorer.awaitCrossClusterSnapshotPvcs();
        }
        transfer.reportFinalCount();
        return hooks.run(restoreProgress.finish(dryRun), dataRestorer::findFirstFailedDataPath);
    }

    /** Returns the namespaces that objects or data are restored into. */
    private static Set<String> targetNamespaces(
            List<PlannedAction> planned, List<DataPath> data, RestoreFilter restoreFilter) {
        return Stream.concat(
                        planned.stream().map(each -> RestoreFilter.namespaceOf(each.sourcePath())),
                        data.stream().map(DataPath::namespace))
                .filter(namespace -> !namespace.isEmpty())
                .map(restoreFilter::targetNamespace)
                .collect(Collectors.toSet());
    }

    /** A Restore from the command line does not exist in the cluster and has no UID. */
    private ExecPods newExecPods(Restore restore, String uid) {
        var metadata = restore.getMetadata();
        ExecPods.Requester requester = metadata.getUid() == null
                ? null
                : new ExecPods.Requester("Restore", metadata.getNamespace(), metadata.getName());
        return new ExecPods(client, Objects.requireNonNullElse(podOwner, uid), requester, dataMover);
    }

    /** Returns the entries that are not API objects. */
    private static Map<String, Entry> dataEntries(RunReader run) {
        try (var entries = run.entries()) {
            return entries.filter(entry -> !entry.path().startsWith(ObjectPath.ROOT_PREFIX))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
    }

    /** The labels of a namespace enforce Pod Security, and select NetworkPolicies and sidecars. */
    private static void warnOfMissingLabels(
            PlannedAction namespace,
            ObjectPreparer preparer,
            ClusterObjectClient cluster,
            RestoreProgress progress,
            Advice advice) {
        Set<String> labels = new TreeSet<>();
        preparer.prepare(namespace, _ -> {}).at("/metadata/labels").fieldNames().forEachRemaining(labels::add);
        cluster.get(namespace.targetPath()).ifPresent(live -> labels.removeIf(live.at("/metadata/labels")::has));
        if (!labels.isEmpty()) {
            progress.warn(
                    namespace.targetPath(),
                    "exists without the labels %s: add them%s"
                            .formatted(
                                    labels,
                                    advice == Advice.RESOURCE
                                            ? ", or set conflictPolicies: {namespaces: Update}"
                                            : ""));
        }
    }

    /** Waits for terminating namespaces to be deleted, because nothing can be created in them. */
    private static boolean awaitTerminatingNamespaces(
            List<PlannedAction> planned, ClusterObjectClient clusterObjects, RestoreProgress restoreProgress) {
        boolean waited = false;
        for (PlannedAction each : planned) {
            if (each.targetPath().resource().equals("namespaces")
                    && each.liveObject() != null
                    && clusterObjects
                            .get(each.targetPath())
                            .filter(existing -> existing.path("metadata").has("deletionTimestamp"))
                            .isPresent()) {
                restoreProgress.beginStep(
                        "waiting until namespace " + each.targetPath().name() + " is deleted");
                clusterObjects.awaitDeleted(
                        each.targetPath(),
                        Objects.requireNonNull(each.liveObject()).uid());
                waited = true;
            }
        }
        return waited;
    }

    private static void rejectConflicts(List<PlannedAction> planned, RestoreProgress restoreProgress, Advice advice) {
        List<PlannedAction> conflicts =
                planned.stream().filter(each -> each.action() == Action.REFUSE).toList();
        if (!conflicts.isEmpty()) {
            conflicts.forEach(
                    each -> restoreProgress.recordOutcome(each.targetPath().toString(), Outcome.Failed, each.detail()));
            restoreProgress.beginStep("nothing was changed");
            PlannedAction first = conflicts.getFirst();
            throw new BackupException(
                    "Conflict",
                    "%d objects already exist and differ, such as %s in %s. Nothing was changed: choose another %s"
                            .formatted(
                                    conflicts.size(),
                                    first.targetPath(),
                                    first.detail(),
                                    advice.nameOf(Advice.Setting.CONFLICT_POLICY)));
        }
    }
}

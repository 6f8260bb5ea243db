package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.Missing;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.Planned.Action;
import io.davit.backup.restore.Tally.Done;
import io.davit.copies.BackupException;
import io.davit.copies.command.DataMover;
import io.davit.copies.command.Pods;
import io.davit.crds.backup.Restore;
import io.davit.operator.runtime.api.ApiClient;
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
public final class Restoration {

    private final KubernetesClient client;
    private final ApiClient api;
    private final DataMover mover;

    /**
     * @param api a client for the same cluster as {@code client}
     */
    public Restoration(KubernetesClient client, ApiClient api) {
        this(client, api, DataMover.DEFAULT);
    }

    public Restoration(KubernetesClient client, ApiClient api, DataMover mover) {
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
        Choice choice = Choice.of(restore.getSpec());
        ClusterObjects cluster = new ClusterObjects(api, dryRun);
        Contents contents = new Contents(ForeignSchedules.suspended(run, api), choice, cluster);
        Map<String, Entry> data = data(run);

        Tally beginning = new Tally(name, 0, progress);
        beginning.begin("comparing the backup with the cluster");
        Plan plan = new Plan(choice, cluster, contents);
        List<Planned> planned = plan.all(run);
        if (!dryRun && awaitLeavingNamespaces(planned, cluster, beginning)) {
            planned = plan.all(run);
        }
        List<DataPath> paths = wanted(data.keySet(), planned, choice);
        Tally tally = new Tally(name, planned.size(), progress);
        Missing.of(run.run())
                .forEach(missing -> tally.warn("the backup is partial, without %s: %s; an earlier run may have them"
                        .formatted(missing.resource(), missing.cause())));
        Unmatched.warnings(choice, planned, paths).forEach(tally::warn);
        if (!dryRun) {
            refuseConflicts(planned, tally);
        }
        new WriteAccess(client).require(planned);

        Owners owners = new Owners(planned.stream().map(Planned::uid).collect(Collectors.toSet()), cluster::isOwner);

        String uid = Objects.requireNonNullElseGet(
                restore.getMetadata().getUid(), () -> UUID.randomUUID().toString());
        DataRestoration applications =
                new DataRestoration(client, api, pods(restore, uid), run, data, choice, tally, dryRun);
        Volumes volumes = Volumes.of(paths, applications::isSnapshot, name, uid);
        planned = planned.stream()
                .map(each -> volumes.withoutReplaced(each, contents))
                .toList();
        VolumeBinding binding = new VolumeBinding(cluster, volumes, planned, tally);
        ObjectWriter writer = new ObjectWriter(cluster, contents, choice, owners, plan, binding, tally);
        Steps steps = new Steps(
                planned,
                cluster,
                writer,
                tally,
                dryRun,
                object -> applications.obstacle(object, () -> contents.read(object.entry()), paths));
        steps.all(() -> applications.volumes(paths, restore));
        applications.commands(paths, restore);
        return tally.end(dryRun);
    }

    /** A Restore from the command line does not exist in the cluster and has no UID. */
    private Pods pods(Restore restore, String uid) {
        var metadata = restore.getMetadata();
        Pods.Requester requester = metadata.getUid() == null
                ? null
                : new Pods.Requester("Restore", metadata.getNamespace(), metadata.getName());
        return new Pods(client, uid, requester, mover);
    }

    /** Returns the entries that are not API objects. */
    private static Map<String, Entry> data(RunReader run) {
        try (var entries = run.entries()) {
            return entries.filter(entry -> !entry.path().startsWith(ObjectPath.ROOT))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
    }

    private static List<DataPath> wanted(Set<String> data, List<Planned> planned, Choice choice) {
        Set<String> objects =
                planned.stream().map(each -> each.from().toString()).collect(Collectors.toSet());
        return data.stream()
                .sorted()
                .map(DataPath::parse)
                .flatMap(Optional::stream)
                .filter(path -> choice.wants(path, objects))
                .toList();
    }

    /** Waits for terminating namespaces to be deleted, because nothing can be created in them. */
    private static boolean awaitLeavingNamespaces(List<Planned> planned, ClusterObjects cluster, Tally tally) {
        boolean waited = false;
        for (Planned each : planned) {
            if (each.to().resource().equals("namespaces")
                    && each.present() != null
                    && cluster.get(each.to())
                            .filter(present -> present.path("metadata").has("deletionTimestamp"))
                            .isPresent()) {
                tally.begin("waiting until namespace " + each.to().name() + " is deleted");
                cluster.awaitGone(
                        each.to(), Objects.requireNonNull(each.present()).uid());
                waited = true;
            }
        }
        return waited;
    }

    private static void refuseConflicts(List<Planned> planned, Tally tally) {
        List<Planned> conflicts =
                planned.stream().filter(each -> each.action() == Action.REFUSE).toList();
        if (!conflicts.isEmpty()) {
            conflicts.forEach(each -> tally.add(each.to().toString(), Done.Failed, each.detail()));
            tally.begin("nothing was changed");
            Planned first = conflicts.getFirst();
            throw new BackupException(
                    "Conflict",
                    "%d objects already exist and differ, such as %s in %s. Nothing was changed: choose another conflictPolicy"
                            .formatted(conflicts.size(), first.to(), first.detail()));
        }
    }
}

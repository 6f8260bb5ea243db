package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.NameLists;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.Migration;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Restore;
import io.davit.locations.AccessChecker;
import io.davit.locations.command.AcknowledgedCommand;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.RunningCommand;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Runs restore commands. Unless its policy says so, a dump is restored only into a database that the restore created. */
final class DumpRestorer {

    private static final Duration POD_START_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_LISTED_CLIENTS = 50;

    /** The result for a dump that has not failed. */
    sealed interface Result {
        record Restored(String detail) implements Result {}

        record Skipped(String reason) implements Result {}
    }

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ExecPods execPods;
    private final Restore.Spec spec;
    private final RestoreFilter filter;
    private final VolumeMarks marks;
    private final Databases databases;
    private final RestoreProgress progress;
    private final Instant startTime;
    private final Advice advice;
    private final DumpMarks dumpMarks;
    private final RejectedWorkloads rejected;
    private final Supplier<List<ObjectPath>> runningClients;
    private final Set<DataPath> createdDatabases = new HashSet<>();

    DumpRestorer(
            KubernetesClient client,
            ClusterClient api,
            ExecPods execPods,
            Restore restore,
            VolumeMarks marks,
            DumpMarks dumpMarks,
            RejectedWorkloads rejected,
            Supplier<List<ObjectPath>> runningClients,
            Databases databases,
            RestoreProgress progress) {
        this.advice = Advice.of(restore);
        this.dumpMarks = dumpMarks;
        this.rejected = rejected;
        this.runningClients = runningClients;
        this.client = client;
        this.api = api;
        this.execPods = execPods;
        this.spec = restore.getSpec();
        this.filter = RestoreFilter.of(spec);
        this.marks = marks;
        this.databases = databases;
        this.progress = progress;
        String created = restore.getMetadata().getCreationTimestamp();
        this.startTime = created == null ? Instant.now().truncatedTo(ChronoUnit.SECONDS) : Instant.parse(created);
    }

    /** Records that a database is about to be created. What an earlier restore has left unfinished stays on record. */
    void markAwaited(Database database) {
        DataPath target = filter.targetPath(database.dump());
        if (database.isRestorable()
                && database.identified()
                && DatabasePods.list(api, database, target.namespace()).isEmpty()) {
            createdDatabases.add(database.dump());
            if (!spec.dryRun()
                    && dumpMarks
                            .find(target)
                            .filter(mark -> mark.isPending() || dumpMarks.isOwn(mark))
                            .isEmpty()) {
                dumpMarks.record(target, DumpMarks.State.Awaited);
            }
        }
    }

    /** @param missingData the data that is not back */
    Result restore(Database database, Set<DataPath> missingData, Supplier<InputStream> content) throws IOException {
        DataPath dump = database.dump();
        Command command = database.command();
        if (!database.isRestorable()) {
            return new Result.Skipped("its Backup has no restore command");
        }
        boolean overwrite = filter.overwrites(dump);
        Optional<DumpMarks.Mark> mark = dumpMarks.find(filter.targetPath(dump));
        Optional<DumpMarks.State> ownState = mark.filter(dumpMarks::isOwn).map(DumpMarks.Mark::state);
        if (ownState.equals(Optional.of(DumpMarks.State.Done))) {
            return new Result.Restored("");
        }
        boolean pending = mark.filter(DumpMarks.Mark::isPending).isPresent();
        boolean leftByOther = pending && ownState.isEmpty();
        if (!overwrite
                && pending
                && (command.podSelector() == null || (leftByOther && !createdDatabases.contains(dump)))) {
            throw lacksDump(dump);
        }
        if (command.podSelector() == null && !overwrite) {
            return skipped(dump, "live data would be overwritten");
        }
        if (ownState.equals(Optional.of(DumpMarks.State.Started))) {
            if (!Boolean.TRUE.equals(command.repeatable())) {
                throw interrupted(dump);
            }
            progress.warn(dump + ": its restore command was interrupted, and runs again on what it has left");
        }
        for (DataPath volume : database.volumes()) {
            if (database.identified() && missingData.contains(volume)) {
                throw new IOException("its database cannot start without " + volume);
            }
        }
        String namespace = filter.targetNamespace(dump.namespace());
        requireWorkload(database, namespace);
        if (spec.dryRun()) {
            return new Result.Restored(overwrite ? "" : "only if its pod is created after the Restore");
        }
        new AccessChecker(client).requireExecPermission(namespace);
        Optional<Pod> pod = DatabasePods.awaitReady(api, database, namespace, progress::beginStep);
        if (command.podSelector() == null) {
            Pod desired = HelperPodSpecs.buildIdlePod(
                    namespace,
                    new Migration(spec).mapImage(Objects.requireNonNull(command.image())),
                    Objects.requireNonNullElse(command.env(), List.of()));
            try (HelperPod helper = execPods.start(desired, PodUser.NOBODY, POD_START_TIMEOUT)) {
                return send(database, helper.container(), content);
            }
        }
        Optional<String> existing = overwrite ? Optional.empty() : findExistingData(database, pod.orElseThrow());
        if (existing.isEmpty()) {
            requireNoRestoredFiles(database, pod.orElseThrow());
            return send(database, ExecPods.resolveContainer(pod.orElseThrow(), command.container()), content);
        }
        if (leftByOther) {
            throw lacksDump(dump);
        }
        if (pending) {
            dumpMarks.record(filter.targetPath(dump), DumpMarks.State.Skipped);
        }
        return skipped(dump, existing.get());
    }

    private void requireWorkload(Database database, String namespace) throws IOException {
        Optional<ObjectWriter.Result> rejection = rejected.find(database);
        if (rejection.isPresent() && DatabasePods.list(api, database, namespace).isEmpty()) {
            throw new IOException(
                    "its database cannot start, because %s was rejected (%s): fix that, and restore again. If its volume has no data to keep, also %s"
                            .formatted(
                                    rejection.get().planned().targetPath(),
                                    rejection.get().detail(),
                                    advice.toOverwrite(database.dump())));
        }
    }

    private Result skipped(DataPath dump, String reason) {
        return new Result.Skipped(reason + ": to restore it anyway, " + advice.toOverwrite(dump));
    }

    /** The approval to overwrite does not cover a second run, because a command that adds rows would double them. */
    private IOException interrupted(DataPath dump) {
        return new IOException(
                "its restore command was interrupted, and may still be running or have loaded some or all of the dump: check the database. Then restore again. To load the dump once more, empty the database unless the command does, and %s; to keep what it has, use %s"
                        .formatted(advice.toOverwrite(dump), advice.toExclude(dump)));
    }

    private IOException lacksDump(DataPath dump) {
        return new IOException(
                "a restore has left its database without the dump, and it may have accepted writes since: to erase those, %s; to go on without the dump, use %s"
                        .formatted(advice.toOverwrite(dump), advice.toExclude(dump)));
    }

    /** Finds what {@link DumpOverlaps} cannot: files that an earlier restore has written, or whose pod the run lacks. */
    private void requireNoRestoredFiles(Database database, Pod pod) throws IOException {
        List<String> named = Database.claimNames(database.command());
        List<PersistentVolumeClaim> pvcs = ExecPods.pvcNames(pod)
                .filter(name -> named.isEmpty() || named.contains(name))
                .flatMap(name ->
                        api.get(PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), name).stream())
                .toList();
        DataPath dump = database.dump();
        if (!pvcs.isEmpty()
                && pvcs.stream().allMatch(marks::hasDataOfRun)
                && !filter.objects().contains(dump.toString())) {
            throw new IOException(
                    "the volumes of its pod have the files of this run, which may already contain its data: to keep those, use %s; to load the dump on top of them, name it in %s"
                            .formatted(advice.toExclude(dump), advice.nameOf(Advice.Setting.OBJECTS)));
        }
    }

    /** Returns why the database may have data of its own. A new pod may run on an old volume. */
    private Optional<String> findExistingData(Database database, Pod pod) {
        if (isOlderThanRestore(pod)) {
            return Optional.of("its pod existed before the restore");
        }
        List<String> covered =
                database.coveredVolumes().stream().map(DataPath::name).toList();
        return ExecPods.pvcNames(pod)
                .filter(covered::contains)
                .flatMap(name ->
                        api.get(PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), name).stream())
                .filter(pvc -> !marks.isDone(pvc) && (database.isOnOriginalPv(pvc) || hadVolumeBeforeRestore(pvc)))
                .findFirst()
                .map(pvc -> "the volume of its PVC %s existed before the restore, and may have newer data"
                        .formatted(pvc.getMetadata().getName()));
    }

    private boolean hadVolumeBeforeRestore(PersistentVolumeClaim pvc) {
        String pv = pvc.getSpec().getVolumeName();
        try {
            return isOlderThanRestore(pvc)
                    && (pv == null
                            || api.get(PersistentVolume.class, null, pv)
                                    .map(this::isOlderThanRestore)
                                    .orElse(true));
        } catch (KubernetesClientException e) {
            // A CLI user may have permissions in only one namespace.
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return true;
        }
    }

    private boolean isOlderThanRestore(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp()).isBefore(startTime);
    }

    private Result send(Database database, PodContainer container, Supplier<InputStream> content) throws IOException {
        boolean hasShell = AcknowledgedCommand.isSupported(client, container);
        if (!hasShell) {
            progress.warn("%s: %s has no sh, so the input may be truncated; use an image with a shell"
                    .formatted(database.dump(), container));
        }
        progress.beginStep("restoring %s: running its command in %s".formatted(database.dump(), container));
        if (filter.stages().requireStoppedClients()) {
            requireStoppedClients(database, container.namespace());
        }
        reportRunningClients(database);
        DataPath target = filter.targetPath(database.dump());
        dumpMarks.record(target, DumpMarks.State.Started);
        List<String> command = Objects.requireNonNull(database.command().restore());
        try (InputStream data = content.get();
                RunningCommand running = hasShell
                        ? AcknowledgedCommand.startWithInput(client, container, command)
                        : RunningCommand.start(client, container, command, true)) {
            running.sendInput(data);
        }
        dumpMarks.record(target, DumpMarks.State.Done);
        return new Result.Restored("");
    }

    private void reportRunningClients(Database database) {
        List<ObjectPath> clients = runningClients.get();
        if (!clients.isEmpty()) {
            progress.warn("%s: these workloads ran before the dump, which may have erased their writes: %s%s"
                    .formatted(
                            database.dump(),
                            NameLists.abbreviate(clients, MAX_LISTED_CLIENTS),
                            database.lacksPrerequisites()
                                    ? "; to start only what the database needs, name that in "
                                            + advice.nameOf(Advice.Setting.PREREQUISITES)
                                    : ""));
        }
    }

    private void requireStoppedClients(Database database, String namespace) throws IOException {
        for (HasMetadata workload : databases.liveClients(api, database, namespace)) {
            if (api.toTree(workload).at("/spec/replicas").asInt(1) > 0) {
                throw new IOException(
                        "%s is running, and the dump would erase what it has written: suspend what has started it, such as a GitOps sync, or name it in %s"
                                .formatted(Resources.describe(workload), advice.nameOf(Advice.Setting.PREREQUISITES)));
            }
        }
    }
}

package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.migration.Migration;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Runs restore commands. Unless its policy says so, a dump is restored only into a database that the restore created. */
final class DumpRestorer {

    private static final Duration POD_START_TIMEOUT = Duration.ofMinutes(5);
    private static final String OVERWRITE_HINT = ": to restore it anyway, set conflictPolicies: {commands: Update}";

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

    DumpRestorer(
            KubernetesClient client,
            ClusterClient api,
            ExecPods execPods,
            Restore restore,
            VolumeMarks marks,
            Databases databases,
            RestoreProgress progress) {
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

    /** @param missingData the data that is not back */
    Result restore(Database database, Set<DataPath> missingData, Supplier<InputStream> content) throws IOException {
        DataPath dump = database.dump();
        Command command = database.command();
        if (!database.isRestorable()) {
            return new Result.Skipped("its Backup has no restore command");
        }
        ConflictPolicy policy = filter.dataConflictPolicy(dump);
        boolean overwrite = policy == ConflictPolicy.Update || policy == ConflictPolicy.Recreate;
        if (command.podSelector() == null && !overwrite) {
            return new Result.Skipped("live data would be overwritten" + OVERWRITE_HINT);
        }
        for (DataPath volume : database.volumes()) {
            if (database.identified() && missingData.contains(volume)) {
                throw new IOException("its database cannot start without " + volume);
            }
        }
        if (spec.dryRun()) {
            return new Result.Restored(overwrite ? "" : "only if its pod is created after the Restore");
        }
        String namespace = filter.targetNamespace(dump.namespace());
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
        return existing.isPresent()
                ? new Result.Skipped(existing.get() + OVERWRITE_HINT)
                : send(database, ExecPods.resolveContainer(pod.orElseThrow(), command.container()), content);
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
        List<String> command = Objects.requireNonNull(database.command().restore());
        try (InputStream data = content.get();
                RunningCommand running = hasShell
                        ? AcknowledgedCommand.startWithInput(client, container, command)
                        : RunningCommand.start(client, container, command, true)) {
            running.sendInput(data);
        }
        return new Result.Restored("");
    }

    private void requireStoppedClients(Database database, String namespace) throws IOException {
        for (HasMetadata workload : databases.liveClients(api, database, namespace)) {
            if (api.toTree(workload).at("/spec/replicas").asInt(1) > 0) {
                throw new IOException(
                        "%s is running, and the dump would erase what it has written: suspend what has started it, such as a GitOps sync"
                                .formatted(Resources.describe(workload)));
            }
        }
    }
}

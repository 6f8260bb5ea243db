package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
import io.davit.backup.content.VolumeCoverage;
import io.davit.backup.hook.BackupHooks;
import io.davit.backup.hook.VeleroHooks;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.BackupRun;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Backs up API objects, volumes and the output of commands. */
public final class BackupCapture {

    /** The metadata key of the VolumeSnapshotContents that a run references. */
    static final String SNAPSHOTS_KEY = "snapshots";

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover dataMover;

    /**
     * @param api a client for the same cluster as {@code client}
     */
    public BackupCapture(KubernetesClient client, ClusterClient api) {
        this(client, api, DataMover.DEFAULT);
    }

    public BackupCapture(KubernetesClient client, ClusterClient api, DataMover dataMover) {
        this.client = client;
        this.api = api;
        this.dataMover = dataMover;
    }

    /**
     * Writes the Backup's sources to a run that has no BackupRun.
     *
     * @param progress receives a description of the current step
     */
    public CaptureResult captureWithoutBackupRun(Backup backup, RunWriter run, Consumer<String> progress) {
        return capture(backup, run, CaptureContext.withoutBackupRun(progress));
    }

    /**
     * Writes the Backup's sources to the run: first the objects, then, between the hooks, everything that reads live
     * data, and last the files of snapshots.
     *
     * @throws BackupException if a source cannot be backed up, in which case the run must not be committed
     */
    public CaptureResult capture(Backup backup, RunWriter run, CaptureContext context) {
        String backupNamespace = backup.getMetadata().getNamespace();
        List<Source> sources = allSources(backup.getSpec());
        rejectDuplicateNames(sources, backupNamespace);
        Map<Source, NamespaceScope> scopes = new LinkedHashMap<>();
        sources.stream()
                .filter(source -> source.volume() == null && source.command() == null)
                .forEach(source -> scopes.put(
                        source, NamespaceScope.of(source, backupNamespace, () -> api.list(Namespace.class, null))));
        VolumeSelector selector = new VolumeSelector(api, backupNamespace, run.acceptsData());
        Set<String> podNamespaces = new TreeSet<>();
        List<Command> commands = sources.stream()
                .flatMap(source -> Stream.ofNullable(source.command()))
                .toList();
        PrerequisiteCheck prerequisites = new PrerequisiteCheck(api);
        CaptureResult result = new ObjectCapture(api).capture(scopes, run, context.progressListener(), object -> {
            selector.recordObject(object);
            if (!commands.isEmpty()) {
                prerequisites.recordObject(object);
            }
            if (object.resource().equals("pods")) {
                podNamespaces.add(String.valueOf(object.namespace()));
            }
        });
        Consumer<String> warnings = warning -> RunWarnings.addToMetadata(result.metadata(), warning);
        if (scopes.values().stream().anyMatch(NamespaceScope::isEmpty)) {
            warnings.accept("an item of spec.sources matches no namespace");
        }
        commands.forEach(
                command -> prerequisites.warnings(command, backupNamespace).forEach(warnings));
        DataCapture data = new DataCapture(client, api, dataMover, backup, run, context.transferMeter());
        Backup.Snapshots snapshots = Objects.requireNonNullElse(backup.getSpec().snapshots(), Backup.Snapshots.DEFAULT);
        try (VolumeCapture volumes =
                new VolumeCapture(client, api, data, snapshots, result.metadata(), context.progressListener())) {
            List<SelectedVolume> selected = selector.select(sources, scopes, context.volumeLimits());
            reportDeselectedVolumes(selector, result.metadata());
            volumes.prepare(selected);
            selected.forEach(volume -> podNamespaces.add(volume.path().namespace()));
            podNamespaces.stream()
                    .flatMap(namespace -> api.list(Pod.class, namespace))
                    .filter(pod -> isBackedUp(pod, scopes, selected))
                    .forEach(pod ->
                            VeleroHooks.warning(backup, pod.getMetadata()).ifPresent(warnings));
            selector.missingVolumes().forEach(volumes::recordFailedVolume);
            data.setExpectedTransferCount(volumes.pendingCopyCount() + commands.size());
            new BackupHooks(client, api)
                    .runWithHooks(
                            backup,
                            context.runUid(),
                            context.progressListener(),
                            warnings,
                            () -> sources.stream().distinct().forEach(source -> {
                                volumes.snapshotOrCopyVolumes(source);
                                if (source.command() != null) {
                                    context.progressListener()
                                            .accept("running command "
                                                    + source.command().name());
                                    data.captureCommand(source.command(), selector.claimNames(), warnings);
                                }
                            }));
            volumes.finish();
            Map<DataPath, String> omitted = selector.omittedVolumes();
            omitted.forEach((path, reason) -> warnings.accept(
                    "the data of PVC %s/%s is not backed up: %s".formatted(path.namespace(), path.name(), reason)));
            List<DataPath> skipped = Stream.concat(omitted.keySet().stream(), volumes.failedVolumes().stream())
                    .toList();
            // Until the user confirms that a dump covers a PVC, retention keeps the last copy of its files.
            VolumeCoverage.addToMetadata(
                    result.metadata(),
                    volumes.copiedVolumes(),
                    Stream.concat(
                                    skipped.stream(),
                                    selector.coveredByDefault().values().stream()
                                            .distinct())
                            .toList());
            VolumeCoverage.addUnusableToMetadata(result.metadata(), selector.unusableVolumes());
            new DataSummary(
                            volumes.copiedVolumes().size(),
                            skipped.size(),
                            context.transferMeter().currentProgress().bytesDone())
                    .writeTo(result.metadata());
            return result;
        } catch (RuntimeException e) {
            abort(api, result, backupNamespace, e);
            throw e;
        }
    }

    private static void reportDeselectedVolumes(VolumeSelector selector, ObjectNode metadata) {
        VolumeCoverage.addCoveredToMetadata(metadata, selector.coveredVolumes());
        selector.locationVolumes()
                .forEach(volume -> RunWarnings.addToMetadata(
                        metadata,
                        "the files of PVC %s are left out, because it holds the Backup's location"
                                .formatted(volume.qualifiedName())));
        selector.coveredByDefault()
                .forEach((dump, volume) -> RunWarnings.addToMetadata(
                        metadata,
                        "the files of PVC %s are left out, because %s covers the PVC of its pod unless its claimNames has an existing one: confirm that with claimNames: [%s], or back them up with claimNames: [none]"
                                .formatted(volume.qualifiedName(), dump, volume.name())));
        selector.ambiguousDumps()
                .forEach(coverage -> MissingResources.addToMetadata(
                        metadata,
                        new BackupRun.MissingResource(
                                "claimNames of " + coverage.dump(),
                                "a restore must not load the dump on top of its database's files: set claimNames to those of the PVCs %s that hold the database, or to [none]"
                                        .formatted(coverage.claimNames()))));
    }

    /** Returns whether a source selects the pod or one of its volumes. */
    private static boolean isBackedUp(Pod pod, Map<Source, NamespaceScope> scopes, List<SelectedVolume> volumes) {
        String namespace = pod.getMetadata().getNamespace();
        return scopes.entrySet().stream()
                        .anyMatch(each -> each.getValue().contains(namespace)
                                && VolumeSelector.matches(each.getKey().selector(), pod))
                || volumes.stream()
                        .map(SelectedVolume::path)
                        .anyMatch(path -> path.namespace().equals(namespace)
                                && ExecPods.pvcNames(pod).anyMatch(path.name()::equals));
    }

    /** Rejects duplicate command names, because a command's output is stored under its name. */
    private static void rejectDuplicateNames(List<Source> sources, String backupNamespace) {
        Set<String> names = new HashSet<>();
        for (Source source : sources) {
            Command command = source.command();
            if (command != null
                    && !names.add(
                            Objects.requireNonNullElse(command.namespace(), backupNamespace) + "/" + command.name())) {
                throw new BackupException(
                        "DuplicateName",
                        "two commands in spec.sources are named %s: names must be unique".formatted(command.name()));
            }
        }
    }

    /** Deletes the volume snapshots of a run, which are outside the repository. Call this when the run is deleted. */
    public static void deleteSnapshots(ClusterClient api, Run run) {
        deleteSnapshots(api, run.metadata(), backupNamespace(run.id()));
    }

    /** Returns the namespace of the run's Backup. */
    static String backupNamespace(RunId run) {
        return run.series().replaceFirst("/.*", "");
    }

    /** Returns the names of the VolumeSnapshotContents that a run references. */
    public static Set<String> snapshotContentNames(Run run) {
        Set<String> names = new HashSet<>();
        run.metadata().path(SNAPSHOTS_KEY).forEach(name -> names.add(name.asString()));
        return names;
    }

    /**
     * Deletes the volume snapshots of a capture that will not be committed.
     *
     * @param backupNamespace the namespace of the Backup
     * @param cause receives cleanup failures as suppressed exceptions
     */
    public static void abort(
            ClusterClient api, CaptureResult captureResult, String backupNamespace, RuntimeException cause) {
        try {
            deleteSnapshots(api, captureResult.metadata(), backupNamespace);
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private static void deleteSnapshots(ClusterClient api, JsonNode metadata, String backupNamespace) {
        for (JsonNode snapshot : metadata.path(SNAPSHOTS_KEY)) {
            CsiSnapshotter.deleteSnapshotContent(api, snapshot.asString(), backupNamespace);
        }
    }

    public static boolean hasVolumes(Backup backup) {
        return allSources(backup.getSpec()).stream()
                .anyMatch(source -> source.volume() != null
                        || source.volumes() != null
                        || VolumeSelector.includesVolumesByDefault(source));
    }

    /** Returns all sources, including the {@code source} shorthand. */
    private static List<Source> allSources(Backup.Spec spec) {
        List<Source> sources = new ArrayList<>(Objects.requireNonNullElse(spec.sources(), List.of()));
        if (spec.source() != null) {
            sources.addFirst(new Source(List.of(spec.source()), false, null, null, null, null, null));
        }
        return sources;
    }
}

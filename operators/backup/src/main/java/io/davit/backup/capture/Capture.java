package io.davit.backup.capture;

import io.davit.copies.BackupException;
import io.davit.copies.command.DataMover;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Backup.Source;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Backs up API objects, volumes and the output of commands. */
public final class Capture {

    private static final String SNAPSHOTS = "snapshots";
    private static final String FILE_WARNINGS = "fileWarnings";

    private final ClusterClient api;
    private final ObjectCapture objects;
    private final DataCapture data;

    /**
     * @param api a client for the same cluster as {@code client}
     */
    public Capture(KubernetesClient client, ClusterClient api) {
        this(client, api, DataMover.DEFAULT);
    }

    public Capture(KubernetesClient client, ClusterClient api, DataMover mover) {
        this.api = api;
        this.objects = new ObjectCapture(api);
        this.data = new DataCapture(client, api, mover);
    }

    /**
     * Writes the Backup's sources to the run.
     *
     * @param progress receives a description of the current step
     * @throws BackupException if a source cannot be backed up, in which case the run must not be committed
     */
    public CaptureResult copy(Backup backup, RunWriter run, Consumer<String> progress) {
        String home = backup.getMetadata().getNamespace();
        List<Source> sources = sources(backup.getSpec());
        refuseSameNames(sources, home);
        CaptureResult captureResult = objects.copy(
                sources.stream()
                        .filter(source -> source.volume() == null && source.command() == null)
                        .toList(),
                home,
                run,
                progress);
        try {
            sources.forEach(source -> copyData(source, home, run, captureResult, progress));
            return captureResult;
        } catch (RuntimeException e) {
            giveUp(api, captureResult, home, e);
            throw e;
        }
    }

    private void copyData(
            Source source, String home, RunWriter run, CaptureResult captureResult, Consumer<String> progress) {
        if (source.volume() != null) {
            progress.accept("backing up volume " + source.volume().claimName());
            data.copy(
                            source.volume(),
                            home,
                            run,
                            snapshot -> captureResult
                                    .facts()
                                    .withArray("/" + SNAPSHOTS)
                                    .add(snapshot))
                    .forEach(warning ->
                            captureResult.facts().withArray("/" + FILE_WARNINGS).add(warning));
        }
        if (source.command() != null) {
            progress.accept("running command " + source.command().name());
            data.copy(source.command(), home, run);
        }
    }

    /** Rejects duplicate command names, because a command's output is stored under its name. */
    private static void refuseSameNames(List<Source> sources, String home) {
        Set<String> names = new HashSet<>();
        for (Source source : sources) {
            Command command = source.command();
            if (command != null
                    && !names.add(Objects.requireNonNullElse(command.namespace(), home) + "/" + command.name())) {
                throw new BackupException(
                        "DuplicateName",
                        "two commands in spec.sources are named %s: names must be unique".formatted(command.name()));
            }
        }
    }

    /** Deletes the volume snapshots of a run, which are outside the repository. Call this when the run is deleted. */
    public static void release(ClusterClient api, Run run) {
        release(api, run.facts(), home(run.id()));
    }

    /** Returns warnings about volume files that were not backed up exactly. */
    public static List<String> fileWarnings(Run run) {
        return run.facts()
                .path(FILE_WARNINGS)
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** Returns the namespace of the run's Backup. */
    static String home(RunId run) {
        return run.series().replaceFirst("/.*", "");
    }

    /** Returns the names of the VolumeSnapshotContents that a run references. */
    public static Set<String> snapshots(Run run) {
        Set<String> names = new HashSet<>();
        run.facts().path(SNAPSHOTS).forEach(name -> names.add(name.asString()));
        return names;
    }

    /**
     * Deletes the volume snapshots of a capture that will not be committed.
     *
     * @param home the namespace of the Backup
     * @param cause receives cleanup failures as suppressed exceptions
     */
    public static void giveUp(ClusterClient api, CaptureResult captureResult, String home, RuntimeException cause) {
        try {
            release(api, captureResult.facts(), home);
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private static void release(ClusterClient api, JsonNode facts, String home) {
        for (JsonNode snapshot : facts.path(SNAPSHOTS)) {
            CsiSnapshotter.release(api, snapshot.asString(), home);
        }
    }

    /** Returns all sources, including the {@code source} shorthand. */
    private static List<Source> sources(Backup.Spec spec) {
        List<Source> sources = new ArrayList<>(Objects.requireNonNullElse(spec.sources(), List.of()));
        if (spec.source() != null) {
            sources.addFirst(new Source(List.of(spec.source()), false, null, null, null, null, null));
        }
        return sources;
    }
}

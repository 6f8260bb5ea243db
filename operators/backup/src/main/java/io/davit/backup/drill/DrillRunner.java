package io.davit.backup.drill;

import io.davit.backup.content.DataPath;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.MissingVolumes;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.backup.restore.RunContents;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a drill: a dry run of the objects, a restore of the volumes, and the checks. It creates no object of the backup,
 * because a workload, an Ingress or a custom resource would act on production. An interrupted drill starts again.
 */
public final class DrillRunner {

    /** Admission rejects a pod whose service account exists only in the dry run. The drill creates its own PVCs. */
    private static final List<String> NOT_VALIDATED =
            List.of("pods", "persistentvolumeclaims", "namespaces", DataPath.VOLUMES_KIND, DataPath.COMMANDS_KIND);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ClusterRestorer restorer;
    private final ExecPods pods;
    private final InstantSource clock;
    private final Restore restore;
    private final Restore.Spec spec;
    private final String source;
    private final String target;

    public DrillRunner(
            KubernetesClient client, ClusterClient api, DataMover dataMover, InstantSource clock, Restore restore) {
        this.client = client;
        this.api = api;
        this.restorer = new ClusterRestorer(client, api, dataMover);
        this.pods = new ExecPods(client, restore.getMetadata().getUid(), null, dataMover);
        this.clock = clock;
        this.restore = restore;
        this.spec = restore.getSpec();
        this.source = Objects.requireNonNull(spec.namespaces()).getFirst();
        this.target = Objects.requireNonNull(spec.namespaceMapping()).getOrDefault(source, source);
    }

    public Restore.Status run(RunReader run, Consumer<Restore.Status> progress) {
        if (target.equals(source)) {
            throw new BackupException(
                    "DrillNotPossible", "spec.namespaceMapping must map %s to a scratch namespace".formatted(source));
        }
        CheckMonitor monitor = new CheckMonitor(client, clock, spec.activeDeadlineSeconds());
        List<DataPath> data = selectData(run);
        List<DataPath> volumes = data.stream().filter(DataPath::isVolume).toList();
        try (ScratchNamespace scratch =
                ScratchNamespace.acquire(client, target, restore.getMetadata().getUid())) {
            List<CheckJob> checks = Stream.ofNullable(
                            Objects.requireNonNull(spec.drill()).checks())
                    .flatMap(List::stream)
                    .map(check -> new CheckJob(client, scratch, check, data))
                    .toList();
            Restore.Status objects = step(
                    newSpec()
                            .exclude(spec.excludedResources())
                            .exclude(NOT_VALIDATED)
                            .dryRun(),
                    run,
                    progress);
            if (data.isEmpty() && Objects.equals(objects.total(), 0L)) {
                throw new BackupException("DrillNotPossible", "the run has no objects or data of namespace " + source);
            }
            Restore.Status result = objects.withChanges(null).withWarnings(null);
            DrillVolumes claims = new DrillVolumes(
                    api, run, scratch, Objects.requireNonNullElse(spec.storageClassMapping(), Map.of()));
            if (!volumes.isEmpty()) {
                claims.create(volumes);
                result = step(newSpec().only(volumes).onConflict(volumes, ConflictPolicy.Fail), run, progress);
            }
            Restore.Status restored = result;
            DumpVolume dumpVolume = new DumpVolume(client, pods, run, scratch, claims);
            for (CheckJob check : checks) {
                check.run(pods, dumpVolume, monitor, step -> progress.accept(restored.withHooks(step, null)));
            }
            progress.accept(restored.withHooks("cleaning up", null));
            return summarize(restored, objects, data, checks);
        }
    }

    private static Restore.Status summarize(
            Restore.Status restored, Restore.Status objects, List<DataPath> data, List<CheckJob> checks) {
        Set<DataPath> dumps =
                checks.stream().flatMap(check -> check.dumps().stream()).collect(Collectors.toSet());
        List<String> warnings = new ArrayList<>();
        data.stream()
                .filter(path -> !path.isVolume() && !dumps.contains(path))
                .forEach(dump ->
                        warnings.add("%s is not drilled: add a check with dumps: [%s]".formatted(dump, dump.name())));
        checks.stream()
                .filter(CheckJob::skipsNetworkProbe)
                .forEach(check ->
                        warnings.add("check %s ran without proof that its network was closed".formatted(check.name())));
        warnings.addAll(Objects.requireNonNullElse(restored.warnings(), List.of()));
        return restored.withHooks(
                        "validated %d objects, restored %d volumes%s, passed %d checks"
                                .formatted(
                                        objects.total(),
                                        data.stream().filter(DataPath::isVolume).count(),
                                        dumps.isEmpty() ? "" : " and " + dumps.size() + " dumps",
                                        checks.size()),
                        null)
                .withWarnings(warnings);
    }

    private List<DataPath> selectData(RunReader run) {
        MissingVolumes.of(run, spec).stream().findFirst().ifPresent(volume -> {
            throw DrillVolumes.notPossible(volume, "the run lacks it. Fix the cause in the BackupRun's status.missing");
        });
        return RunContents.requestedData(run, spec);
    }

    private RestoreSpecBuilder newSpec() {
        return new RestoreSpecBuilder(spec.backup())
                .namespaces(List.of(source), Map.of(source, target))
                .imageRegistryMapping(spec.imageRegistryMapping());
    }

    private Restore.Status step(RestoreSpecBuilder stepSpec, RunReader run, Consumer<Restore.Status> progress) {
        Restore step = new Restore();
        step.setMetadata(restore.getMetadata());
        step.setSpec(stepSpec.build());
        Restore.Status status = restorer.restore(
                step, run, each -> progress.accept(each.withChanges(null).withWarnings(null)));
        Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals("Failed"))
                .findFirst()
                .ifPresent(first -> {
                    throw new BackupException(
                            "Incomplete",
                            "%d objects or volumes cannot be restored, such as %s: %s"
                                    .formatted(status.failed(), first.object(), first.detail()));
                });
        return status;
    }
}

package io.davit.backup.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.backup.content.DataPath;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.backup.restore.MissingVolumes;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.VolumeMarks;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores a run into a new or rebuilt cluster: first the objects and volumes, then, once the workloads run, the dumps.
 * It can be repeated at any point, and never restores the same data twice.
 */
public final class Recovery {

    static final String FIELD_MANAGER = "davit-recovery";

    /**
     * @param statuses the final status of each Restore
     * @param stopped the workloads that stay stopped, because their volumes are incomplete
     */
    public record Result(
            List<Restore.Status> statuses,
            List<DataPath> recovered,
            List<DataPath> notRecovered,
            List<HasMetadata> stopped) {

        public boolean isComplete() {
            return notRecovered.isEmpty()
                    && statuses.stream()
                            .allMatch(status -> status.failure() == null && Objects.equals(status.failed(), 0L));
        }
    }

    private final ClusterClient api;
    private final RunReader run;
    private final Supplier<RestoreSpecBuilder> request;
    private final RestoreRunner runner;
    private final RecoveryRecord record;
    private final Workloads workloads;
    private final Consumer<Restore.Status> progress;

    /**
     * @param request returns a new spec with the user's namespaces, mappings and exclusions
     */
    public Recovery(
            ClusterClient api,
            RunReader run,
            Supplier<RestoreSpecBuilder> request,
            RestoreRunner runner,
            Consumer<Restore.Status> progress) {
        this.api = api;
        this.run = run;
        this.request = request;
        this.runner = runner;
        this.progress = progress;
        this.record = new RecoveryRecord(api, metadataFor(run.run().id(), "kube-system"));
        this.workloads = new Workloads(api);
    }

    /** Returns the namespace and name of the objects that each attempt to recover a run uses. */
    public static ObjectMeta metadataFor(RunId run, String namespace) {
        return new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName("davit-recovery-"
                        + UUID.nameUUIDFromBytes(run.toString().getBytes(UTF_8))
                                .toString()
                                .substring(0, 8))
                .build();
    }

    /** Lets the Restores of an interrupted attempt finish, because they change the plan. */
    public void awaitEarlierAttempt() {
        runner.awaitEarlierRestores(this::observe);
    }

    public RecoveryPlan plan() {
        Restore.Spec spec = request.get().build();
        Map<DataPath, Backup.Command> dumps = RunContents.dumps(run);
        Map<DataPath, State> data = new LinkedHashMap<>();
        for (DataPath path : RunContents.requestedData(run, spec)) {
            Backup.Command command = dumps.get(path);
            data.put(path, command == null ? volumeState(path) : dumpState(path, command));
        }
        MissingVolumes.of(run, spec).forEach(path -> data.put(path, State.UNAVAILABLE));
        return new RecoveryPlan(
                data,
                workloads.mounting(data.keySet().stream()
                        .filter(path -> data.get(path) == State.EXISTING)
                        .toList()));
    }

    private State volumeState(DataPath volume) {
        PersistentVolumeClaim pvc = findPvc(volume).orElse(null);
        if (pvc != null && VolumeMarks.isRestoredFrom(pvc, run.run().id())) {
            return State.RESTORED;
        }
        if (pvc != null && VolumeMarks.isPartlyWritten(pvc) && record.isApproved(volume)) {
            return State.INTERRUPTED;
        }
        return (pvc == null || VolumeMarks.awaits(pvc, run.run().id()))
                        && workloads.mounting(List.of(volume)).isEmpty()
                ? State.NEW
                : State.EXISTING;
    }

    /** A command with an image of its own restores into a database that may have survived the cluster. */
    private State dumpState(DataPath dump, Backup.Command command) {
        if (command.restore() == null || command.restore().isEmpty()) {
            return State.UNAVAILABLE;
        }
        if (record.isRestored(dump)) {
            return State.RESTORED;
        }
        LabelSelector selector = command.podSelector();
        boolean exists = selector == null
                || api.list(Pod.class, dump.namespace())
                        .anyMatch(pod -> LabelSelectors.matches(
                                selector, pod.getMetadata().getLabels()))
                || api.list(PersistentVolumeClaim.class, dump.namespace())
                        .findAny()
                        .isPresent();
        return exists && !record.isApproved(dump) ? State.EXISTING : State.NEW;
    }

    /** @param overwrite whether to replace what the plan lists as existing */
    public Result carryOut(RecoveryPlan plan, boolean overwrite) {
        List<DataPath> replaced = overwrite ? plan.in(State.INTERRUPTED, State.EXISTING) : plan.in(State.INTERRUPTED);
        List<DataPath> volumes =
                plan.data().keySet().stream().filter(DataPath::isVolume).toList();
        // A PVC that the Restore creates can be bound to a volume that the user has not seen in the plan.
        List<DataPath> recreated = volumes.stream()
                .filter(path -> replaced.contains(path) && findPvc(path).isPresent())
                .toList();
        List<DataPath> dumps = Stream.concat(plan.in(State.NEW).stream(), replaced.stream())
                .filter(path -> !path.isVolume())
                .toList();
        workloads.stop(replaced);
        record.approve(Stream.concat(recreated.stream(), dumps.stream()).toList());

        List<Restore.Status> statuses = new ArrayList<>();
        statuses.add(runner.run(
                newSpec()
                        .exclude(List.of(DataPath.COMMANDS_KIND))
                        .exclude(plan.in(State.RESTORED))
                        .exclude(supersededObjects(volumes))
                        .onConflict(recreated, ConflictPolicy.Recreate),
                this::observe));
        List<HasMetadata> stopped = workloads.restart(
                volumes,
                volumes.stream()
                        .filter(path -> findPvc(path)
                                .map(pvc -> VolumeMarks.isPartlyWritten(pvc)
                                        || VolumeMarks.awaits(pvc, run.run().id()))
                                .orElse(true))
                        .toList());

        // A volume that has kept its files may be the one that a restore command would write to.
        Set<String> unsettled = plan().in(State.EXISTING).stream()
                .filter(DataPath::isVolume)
                .map(DataPath::namespace)
                .collect(Collectors.toSet());
        List<DataPath> runnable = dumps.stream()
                .filter(dump -> replaced.contains(dump) || !unsettled.contains(dump.namespace()))
                .toList();
        if (!runnable.isEmpty() && statuses.getFirst().failure() == null) {
            statuses.add(
                    runner.run(newSpec().only(runnable).onConflict(runnable, ConflictPolicy.Update), this::observe));
        }
        record.withdraw(dumps);
        runner.cleanUp();
        RecoveryPlan after = plan();
        return new Result(
                statuses,
                after.in(State.RESTORED),
                after.in(State.NEW, State.EXISTING, State.INTERRUPTED, State.UNAVAILABLE),
                stopped);
    }

    /** Returns the backed-up pods and ReplicaSets that would run beside those of a rebuilt workload, on the same volume. */
    private List<String> supersededObjects(List<DataPath> volumes) {
        List<HasMetadata> live = workloads.mounting(volumes);
        List<DataPath> taken = volumes.stream()
                .filter(volume -> live.stream().anyMatch(workload -> workloads.mountsAny(workload, List.of(volume))))
                .toList();
        return taken.stream()
                .map(DataPath::namespace)
                .distinct()
                .flatMap(namespace -> Stream.<HasMetadata>concat(
                        RunContents.objects(run, Pod.class, namespace),
                        RunContents.objects(run, ReplicaSet.class, namespace)))
                .filter(object ->
                        !object.getMetadata().getOwnerReferences().isEmpty() && workloads.mountsAny(object, taken))
                .map(object -> object.getFullResourceName() + "/" + Cache.metaNamespaceKeyFunc(object))
                .toList();
    }

    private RestoreSpecBuilder newSpec() {
        return request.get().run(run.run().id().name());
    }

    private void observe(Restore.Status status) {
        Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals("Restored"))
                .flatMap(change -> DataPath.parse(change.object()).stream())
                .filter(path -> !path.isVolume())
                .forEach(record::markRestored);
        progress.accept(status);
    }

    private Optional<PersistentVolumeClaim> findPvc(DataPath volume) {
        return api.get(PersistentVolumeClaim.class, volume.namespace(), volume.name());
    }
}

package io.davit.backup.recovery;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.backup.recovery.StoredPlan.Action;
import io.davit.backup.recovery.StoredPlan.Step;
import io.davit.backup.restore.Database;
import io.davit.backup.restore.Databases;
import io.davit.backup.restore.DumpMarks;
import io.davit.backup.restore.MissingVolumes;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.RunningClients;
import io.davit.backup.restore.UnbindableVolumes;
import io.davit.backup.restore.VolumeMarks;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the data of a run with the cluster and with the record of earlier attempts. It changes nothing. */
final class RecoveryPlanner {

    private final ClusterClient api;
    private final RunReader run;
    private final RunId runId;
    private final RecoveryScope scope;
    private final Databases databases;
    private final RecoveryRecord record;
    private final Workloads workloads;

    RecoveryPlanner(ClusterClient api, RunReader run, RecoveryScope scope, RecoveryRecord record) {
        this.api = api;
        this.run = run;
        this.runId = run.run().id();
        this.scope = scope;
        this.databases = scope.databases();
        this.record = record;
        this.workloads = new Workloads(api);
    }

    RecoveryPlan plan() {
        Restore.Spec spec = scope.toSpec().build();
        Map<DataPath, State> data = new LinkedHashMap<>();
        Map<DataPath, List<HasMetadata>> writers = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>(scope.overlapWarnings());
        for (DataPath path : RunContents.requestedData(run, spec)) {
            List<HasMetadata> users = users(path);
            Optional<Database> database = databases.find(path);
            data.put(path, database.map(this::dumpState).orElseGet(() -> volumeState(path, users)));
            writers.put(path, users.stream().filter(workloads::hasReplicas).toList());
            database.filter(_ -> data.get(path) == State.EXISTING)
                    .flatMap(this::findPvcOnOriginalPv)
                    .ifPresent(pvc -> warnings.add(
                            "the database of %s runs on PV %s, as in the backup: do not overwrite it if another cluster uses that disk"
                                    .formatted(path, pvc.getSpec().getVolumeName())));
        }
        MissingVolumes.of(run, spec).forEach(path -> data.put(path, State.UNAVAILABLE));
        EmptyVolumes.find(api, run, databases, spec).forEach(path -> data.putIfAbsent(path, State.NOT_BACKED_UP));
        Map<DataPath, String> bindingFailures = new LinkedHashMap<>();
        UnbindableVolumes.find(api, run, databases, spec, warnings::add).forEach((volume, cause) -> {
            if (receivesData(volume, data)) {
                data.put(volume, State.UNBINDABLE);
                bindingFailures.put(volume, cause);
            } else {
                warnings.add(volume + ": " + cause);
            }
        });
        List<Database> awaited = databases.all().stream()
                .filter(database -> isWritable(data.get(database.dump())))
                .toList();
        warnings.addAll(scope.prerequisiteWarnings(awaited));
        if (!awaited.isEmpty()) {
            warnOfRunningClients(spec, writers).ifPresent(warnings::add);
        }
        return new RecoveryPlan(
                data, bindingFailures, writers, DifferingSecrets.find(api, run, spec), warnings, List.of());
    }

    private boolean receivesData(DataPath volume, Map<DataPath, State> data) {
        return isWritable(data.get(volume))
                || databases.all().stream()
                        .anyMatch(database -> isWritable(data.get(database.dump()))
                                && database.coveredVolumes().contains(volume));
    }

    private static boolean isWritable(@Nullable State state) {
        return state == State.NEW || state == State.EXISTING || state == State.INTERRUPTED;
    }

    /** They are not stopped, because the cluster's network, storage or admission may be among them. */
    private Optional<String> warnOfRunningClients(Restore.Spec spec, Map<DataPath, List<HasMetadata>> writers) {
        Set<ObjectPath> stopped = writers.values().stream()
                .flatMap(List::stream)
                .map(ObjectPath::of)
                .collect(Collectors.toSet());
        List<String> running = RunningClients.find(api, run, databases, spec).stream()
                .filter(path -> !stopped.contains(path))
                .map(ObjectPath::toString)
                .toList();
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "these workloads keep running while the dumps are restored, so stop those that use a database: "
                                + String.join(", ", running));
    }

    /** Returns what tells the overwritten volume, database or Secret from a later one of the same name. */
    String identity(String name) {
        String[] parts = name.split("/", -1);
        return DataPath.parse(name)
                .map(path -> databases
                        .find(path)
                        .map(this::identity)
                        .or(() -> findPvc(path).map(pvc -> pvc.getMetadata().getUid())))
                .orElseGet(() -> api.get(Secret.class, parts[1], parts[2])
                        .map(secret -> secret.getMetadata().getResourceVersion()))
                .orElse("");
    }

    /** Returns the Deployments and StatefulSets that mount the volume, or that are clients of the dump's database. */
    List<HasMetadata> users(DataPath path) {
        return databases
                .find(path)
                .map(database -> databases.liveClients(api, database, path.namespace()))
                .orElseGet(() -> workloads.in(List.of(path.namespace())).stream()
                        .filter(workload -> workloads.mounts(workload, path))
                        .toList());
    }

    private State volumeState(DataPath volume, List<HasMetadata> users) {
        PersistentVolumeClaim pvc = findPvc(volume).orElse(null);
        if (pvc != null && VolumeMarks.isRestoredFrom(pvc, runId)) {
            return State.RESTORED;
        }
        boolean unused = users.stream().allMatch(workloads::hasStayedStopped)
                && workloads
                        .activePods(volume.namespace())
                        .noneMatch(pod -> !pod.isMarkedForDeletion() && workloads.mounts(pod, volume));
        if (!unused) {
            return State.EXISTING;
        }
        if (pvc == null) {
            return State.NEW;
        }
        Step step = record.step(runId, volume).orElse(new Step(Action.Restore, ""));
        boolean partlyWritten = VolumeMarks.isPartlyWritten(pvc);
        boolean samePvc = step.target().equals(pvc.getMetadata().getUid());
        // Without a workload that has stayed stopped, only a write that has begun shows that the PVC is still unused.
        if (step.action() == Action.Overwrite
                && (partlyWritten ? samePvc || step.target().isEmpty() : samePvc && !users.isEmpty())) {
            return State.INTERRUPTED;
        }
        return VolumeMarks.awaits(pvc, runId) && !(partlyWritten && step.action() == Action.Keep)
                ? State.NEW
                : State.EXISTING;
    }

    State dumpState(Database database) {
        if (!database.isRestorable()) {
            return State.UNAVAILABLE;
        }
        Step step = record.step(runId, database.dump()).orElse(new Step(Action.Keep, ""));
        if (step.action() == Action.Done
                && !step.target().isEmpty()
                && identity(database).startsWith(step.target())
                && !DumpMarks.isPending(api, database.dump())) {
            return State.RESTORED;
        }
        if (mayHaveRun(database)) {
            return State.EXISTING;
        }
        return switch (step.action()) {
            case Restore -> State.NEW;
            case Overwrite -> liveWorkloads(database).isEmpty() ? stateByPvcs(database) : State.INTERRUPTED;
            case Keep, Done -> stateByPvcs(database);
        };
    }

    /** A command with an image of its own restores into a database that may have survived the cluster. */
    private boolean mayHaveRun(Database database) {
        return database.command().podSelector() == null
                || !liveWorkloads(database).stream().allMatch(workloads::hasStayedStopped)
                || workloads.activePods(database.dump().namespace()).anyMatch(pod -> database.isRunBy(api.toTree(pod)));
    }

    private List<HasMetadata> liveWorkloads(Database database) {
        return workloads.in(List.of(database.dump().namespace())).stream()
                .filter(workload -> database.isRunBy(api.toTree(workload)))
                .toList();
    }

    /** If the run does not have the database's workload, any volume in its namespace may be its own. */
    private State stateByPvcs(Database database) {
        return api.list(PersistentVolumeClaim.class, database.dump().namespace())
                        .filter(pvc -> database.objects().isEmpty()
                                || database.originalPvs()
                                        .containsKey(pvc.getMetadata().getName()))
                        .anyMatch(pvc -> pvc.getSpec().getVolumeName() != null)
                ? State.EXISTING
                : State.NEW;
    }

    /** Returns the UIDs of the database's namespace and PVCs, which may be lost again. */
    String identity(Database database) {
        return Stream.<HasMetadata>concat(
                        api.get(Namespace.class, null, database.dump().namespace()).stream(),
                        database.coveredVolumes().stream().flatMap(volume -> findPvc(volume).stream()))
                .map(object -> object.getMetadata().getUid())
                .collect(Collectors.joining(" "));
    }

    /** Finds a PVC of the database that has its former disk, and did not get its files from this run. */
    Optional<PersistentVolumeClaim> findPvcOnOriginalPv(Database database) {
        return database.coveredVolumes().stream()
                .flatMap(volume -> findPvc(volume).stream())
                .filter(pvc -> database.isOnOriginalPv(pvc) && !VolumeMarks.isRestoredFrom(pvc, runId))
                .findFirst();
    }

    Optional<PersistentVolumeClaim> findPvc(DataPath volume) {
        return api.get(PersistentVolumeClaim.class, volume.namespace(), volume.name());
    }
}

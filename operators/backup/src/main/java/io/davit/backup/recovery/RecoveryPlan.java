package io.davit.backup.recovery;

import io.davit.backup.content.DataPath;
import io.davit.backup.restore.Database;
import io.davit.backup.restore.Databases;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an attempt of a recovery will do with the application data of a run.
 *
 * @param bindingFailures why the PVCs of {@linkplain State#UNBINDABLE unbindable} volumes would stay pending
 * @param writers the running workloads that must stop before each volume or dump is written
 * @param differingSecrets the Secrets that the applications need, and that the cluster has with other values
 * @param warnings what the user should know before approving it
 * @param overwritten the existing volumes, databases and Secrets that it replaces
 */
public record RecoveryPlan(
        Map<DataPath, State> data,
        Map<DataPath, String> bindingFailures,
        Map<DataPath, List<HasMetadata>> writers,
        List<String> differingSecrets,
        List<String> warnings,
        List<String> overwritten) {

    /** The state of a volume or a dump in the cluster. */
    public enum State {
        /** Nothing is in its place. */
        NEW,
        /** The cluster has its PVC or its database, which may hold other data. */
        EXISTING,
        /** An earlier attempt was allowed to overwrite it, and its workloads have not run since. */
        INTERRUPTED,
        RESTORED,
        /** The run lacks a volume that it should have, or has no restore command for the dump. */
        UNAVAILABLE,
        /** The run has the PVC, but the Backup does not cover its data. */
        NOT_BACKED_UP,
        /** The cluster has no volume for its PVC. */
        UNBINDABLE
    }

    public List<DataPath> in(State... states) {
        return data.keySet().stream()
                .filter(path -> List.of(states).contains(data.get(path)))
                .toList();
    }

    /** Returns the names of the volumes and dumps in whose place the cluster may have other data. */
    public List<String> existingData() {
        return in(State.EXISTING).stream().map(DataPath::toString).toList();
    }

    /** Returns a plan that overwrites those of the named volumes, databases and Secrets that are in the way. */
    public RecoveryPlan overwriting(Collection<String> names) {
        return new RecoveryPlan(
                data,
                bindingFailures,
                writers,
                differingSecrets,
                warnings,
                Stream.concat(existingData().stream(), differingSecrets.stream())
                        .filter(names::contains)
                        .toList());
    }

    /** Returns the data to write. */
    public List<DataPath> approved() {
        return in(State.NEW, State.INTERRUPTED, State.EXISTING).stream()
                .filter(path -> data.get(path) != State.EXISTING || overwritten.contains(path.toString()))
                .toList();
    }

    List<String> overwrittenSecrets() {
        return differingSecrets.stream().filter(overwritten::contains).toList();
    }

    /** Returns whether it brings back all data and Secrets. */
    public boolean leavesNothingMissing() {
        return approved().size() + in(State.RESTORED).size() == data.size()
                && overwritten.containsAll(differingSecrets);
    }

    /** Returns the databases that still need their dumps. */
    public List<Database> awaitedAmong(Databases databases) {
        return in(State.NEW, State.INTERRUPTED, State.EXISTING).stream()
                .flatMap(path -> databases.find(path).stream())
                .toList();
    }

    /** Returns a volume that the database mounts, and that this plan cannot bring back. */
    public Optional<DataPath> findMissingVolumeOf(Database database) {
        return in(State.UNAVAILABLE, State.NOT_BACKED_UP, State.UNBINDABLE).stream()
                .filter(volume -> database.identified() && database.volumes().contains(volume))
                .findFirst();
    }

    public List<HasMetadata> workloadsToStop() {
        return approved().stream()
                .flatMap(path -> writers.getOrDefault(path, List.of()).stream())
                .distinct()
                .toList();
    }
}

package io.davit.backup.recovery;

import io.davit.backup.content.DataPath;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/**
 * What an attempt of a recovery will do with the application data of a run.
 *
 * @param request with what it has inherited from earlier attempts
 * @param writers the running workloads that must stop before each volume or dump is written
 * @param differingSecrets the Secrets that the applications need, and that the cluster has with other values
 * @param warnings what the user should know before approving it
 */
public record RecoveryPlan(
        RecoveryRequest request,
        Map<DataPath, State> data,
        Map<DataPath, List<HasMetadata>> writers,
        List<String> differingSecrets,
        List<String> warnings) {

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
        NOT_BACKED_UP
    }

    public List<DataPath> in(State... states) {
        return data.keySet().stream()
                .filter(path -> List.of(states).contains(data.get(path)))
                .toList();
    }

    /** Returns the data to write. */
    public List<DataPath> approved(boolean overwrite) {
        return overwrite ? in(State.NEW, State.INTERRUPTED, State.EXISTING) : in(State.NEW, State.INTERRUPTED);
    }

    public List<HasMetadata> workloadsToStop(boolean overwrite) {
        return approved(overwrite).stream()
                .flatMap(path -> writers.getOrDefault(path, List.of()).stream())
                .distinct()
                .toList();
    }
}

package io.davit.backup.recovery;

import io.davit.backup.content.DataPath;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/**
 * What a recovery will do with the application data of a run.
 *
 * @param workloads those that must stop if existing volumes are overwritten
 */
public record RecoveryPlan(Map<DataPath, State> data, List<HasMetadata> workloads) {

    /** The state of a volume or a dump in the cluster. */
    public enum State {
        /** Nothing is in its place. */
        NEW,
        /** The cluster has its PVC or its workload, which may hold other data. */
        EXISTING,
        /** An earlier attempt was interrupted while it overwrote the volume. */
        INTERRUPTED,
        RESTORED,
        /** The run lacks the volume, or has no restore command for the dump. */
        UNAVAILABLE
    }

    public List<DataPath> in(State... states) {
        return data.keySet().stream()
                .filter(path -> List.of(states).contains(data.get(path)))
                .toList();
    }
}

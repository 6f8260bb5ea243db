package io.davit.backup.recovery;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.crds.backup.Restore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/**
 * The result of an attempt of a recovery.
 *
 * @param remaining the state of the cluster afterward, which is the plan of the next attempt
 * @param dataFailures why volumes and dumps could not be restored
 * @param statuses the final status of each Restore; the last one covers the objects of all that precede it
 * @param stopped the workloads that stay stopped, because their data is not back
 * @param runningTooEarly the workloads that something else has started before their data was back
 * @param notReady the workloads that were ready in the backup and have no ready pod, with the causes
 */
public record RecoveryResult(
        RecoveryPlan remaining,
        Map<DataPath, String> dataFailures,
        List<Restore.Status> statuses,
        List<HasMetadata> stopped,
        List<HasMetadata> runningTooEarly,
        Map<ObjectPath, String> notReady) {

    public List<DataPath> notRecovered() {
        return remaining.data().keySet().stream()
                .filter(path -> remaining.data().get(path) != State.RESTORED)
                .toList();
    }

    RecoveryResult withNotReady(Map<ObjectPath, String> workloads) {
        return new RecoveryResult(remaining, dataFailures, statuses, stopped, runningTooEarly, workloads);
    }

    /** Returns whether the applications have all that they need, and run. */
    public boolean isComplete() {
        return isRestored() && notReady.isEmpty();
    }

    /** Returns whether nothing that the applications need is missing. */
    public boolean isRestored() {
        Restore.Status last = statuses.getLast();
        return notRecovered().isEmpty()
                && remaining.differingSecrets().isEmpty()
                && stopped.isEmpty()
                && last.failure() == null
                && Long.valueOf(0).equals(last.failed());
    }
}

package io.davit.backup.recovery;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the attempts to recover a Backup have decided and done. Later releases read it.
 *
 * @param cluster the UID of the kube-system namespace, because a backup may carry the plan into another cluster
 * @param run the name of the run that all attempts use
 * @param namespaces the UIDs of the namespaces that were recovered into
 * @param steps by the path of the volume or dump
 * @param stopped the workloads that have been stopped, such as {@code Deployment shop/web}
 * @param attempts how many have begun, so that an approval counts once
 * @param approval the one that the last attempt was started with
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record StoredPlan(
        String cluster,
        String run,
        @Nullable RecoveryRequest request,
        Map<String, String> namespaces,
        Map<String, Step> steps,
        Set<String> stopped,
        int attempts,
        @Nullable String approval) {

    StoredPlan withProgress(Map<String, String> newNamespaces, Map<String, Step> newSteps) {
        return new StoredPlan(cluster, run, request, newNamespaces, newSteps, stopped, attempts, approval);
    }

    enum Action {
        /** Writes only where there is no data. */
        Restore,
        /** The user has approved the loss of what the cluster has in its place. */
        Overwrite,
        /** An application may have written there, and the user has not approved losing that. */
        Keep,
        /** The dump has been restored. For a volume, its PVC records that. */
        Done
    }

    /**
     * @param target the UID of the PVC that may be overwritten, or the UIDs of the namespace and the PVCs that a dump was
     *     restored into; empty if unknown
     */
    record Step(Action action, String target) {}
}

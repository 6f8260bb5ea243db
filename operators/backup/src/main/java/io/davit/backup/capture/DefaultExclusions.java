package io.davit.backup.capture;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.locations.command.ExecPods;
import java.util.Map;
import java.util.Set;

/**
 * The default exclusions: objects that a cluster regenerates. These are Events, Leases, Nodes and the objects they
 * report, endpoints of Services with a selector, certificate signing requests, BackupRuns, BackupRunDeletions,
 * StoredRuns and Restores. A resource that is requested by name is still backed up.
 */
final class DefaultExclusions {

    private static final Set<String> EXCLUDED_RESOURCES = Set.of(
            "events",
            "events.events.k8s.io",
            "leases.coordination.k8s.io",
            "leasecandidates.coordination.k8s.io",
            "nodes",
            "csinodes.storage.k8s.io",
            "csistoragecapacities.storage.k8s.io",
            "volumeattachments.storage.k8s.io",
            "resourceslices.resource.k8s.io",
            "ipaddresses.networking.k8s.io",
            "certificatesigningrequests.certificates.k8s.io",
            "storageversions.internal.apiserver.k8s.io",
            "backupruns.davit.io",
            "backuprundeletions.davit.io",
            "storedruns.davit.io",
            "restores.davit.io");

    private static final Map<String, String> LABEL_SELECTORS = Map.of(
            "pods",
            "!" + ExecPods.HELPER_LABEL,
            "persistentvolumeclaims",
            "!" + VolumeSnapshots.BACKUP_SNAPSHOT_LABEL,
            "endpoints",
            "endpoints.kubernetes.io/managed-by!=endpoint-controller",
            "endpointslices.discovery.k8s.io",
            "endpointslice.kubernetes.io/managed-by notin "
                    + "(endpointslice-controller.k8s.io,endpointslicemirroring-controller.k8s.io)",
            "apiservices.apiregistration.k8s.io",
            "!kube-aggregator.kubernetes.io/automanaged",
            "volumesnapshots.snapshot.storage.k8s.io",
            "!" + VolumeSnapshots.BACKUP_SNAPSHOT_LABEL,
            "volumesnapshotcontents.snapshot.storage.k8s.io",
            "!" + VolumeSnapshots.BACKUP_SNAPSHOT_LABEL);

    private static final Set<String> EXCLUDED_OBJECTS =
            Set.of("endpoints/default/kubernetes", "endpointslices.discovery.k8s.io/default/kubernetes");

    private DefaultExclusions() {}

    /** @param resource such as {@code leases.coordination.k8s.io} */
    static boolean excludesResource(String resource) {
        return EXCLUDED_RESOURCES.contains(resource);
    }

    /** Returns whether the API group serves only live metrics. */
    static boolean excludesGroup(String group) {
        return group.equals("metrics.k8s.io") || group.endsWith(".metrics.k8s.io");
    }

    /** Returns the label selector for the objects to back up; empty for all. */
    static String labelSelector(String resource) {
        return LABEL_SELECTORS.getOrDefault(resource, "");
    }

    static boolean excludesObject(ObjectPath object) {
        return EXCLUDED_OBJECTS.contains(object.toString())
                || (object.plural().equals("configmaps") && object.name().equals("kube-root-ca.crt"));
    }
}

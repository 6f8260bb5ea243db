package io.davit.backup.capture;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.locations.CapacityException;
import io.davit.locations.FailureCause;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodPlacement;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A temporary PVC that is provisioned from a snapshot, so that a data mover can read the snapshot's files. It has the
 * name of the VolumeSnapshot, which owns it.
 */
final class VolumeClone {

    private static final String STORAGE_RESOURCE = "storage";

    private final ClusterClient api;
    private final SelectedVolume sourceVolume;
    private final String name;

    /** Waits until the snapshot is ready, and creates the PVC. */
    VolumeClone(ClusterClient api, SelectedVolume sourceVolume, PendingSnapshot snapshot) {
        this.api = api;
        this.sourceVolume = sourceVolume;
        this.name = snapshot.name();
        Quantity size = requiredSize(
                sourceVolume.pvc(), snapshot.awaitReady().path("restoreSize").asText("0"));
        create(
                api,
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(sourceVolume.path().namespace())
                        .withName(name)
                        .addToLabels(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL, "true")
                        .addNewOwnerReference()
                        .withApiVersion(VolumeSnapshots.API_VERSION)
                        .withKind("VolumeSnapshot")
                        .withName(name)
                        .withUid(snapshot.uid())
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withStorageClassName(cloneStorageClassName(sourceVolume))
                        // One data mover may still be terminating when the next one starts.
                        .withAccessModes(sourceVolume.pvc().getSpec().getAccessModes().stream()
                                .map(mode -> mode.equals("ReadWriteOncePod") ? "ReadWriteOnce" : mode)
                                .toList())
                        .withNewDataSource(VolumeSnapshots.GROUP, "VolumeSnapshot", name)
                        .withNewResources()
                        .addToRequests(STORAGE_RESOURCE, size)
                        .endResources()
                        .endSpec()
                        .build());
    }

    private static void create(ClusterClient api, PersistentVolumeClaim clone) {
        try {
            api.create(clone);
        } catch (KubernetesClientException e) {
            String message = FailureCause.describe(e);
            throw e.getCode() == 403 && CapacityException.isQuotaRejection(message)
                    ? new CapacityException(CapacityException.Limit.QUOTA, "Forbidden", message)
                    : e;
        }
    }

    private static String cloneStorageClassName(SelectedVolume volume) {
        return Objects.requireNonNullElse(
                volume.settings().cloneStorageClassName(),
                volume.pvc().getSpec().getStorageClassName());
    }

    /** Returns the largest known size, because drivers reject a volume that is smaller than its snapshot. */
    private static Quantity requiredSize(PersistentVolumeClaim pvc, String restoreSize) {
        return Stream.of(
                        pvc.getSpec().getResources().getRequests(),
                        Optional.ofNullable(pvc.getStatus())
                                .map(PersistentVolumeClaimStatus::getCapacity)
                                .orElse(Map.of()),
                        Map.of(STORAGE_RESOURCE, new Quantity(restoreSize)))
                .flatMap(sizes -> Stream.ofNullable(sizes.get(STORAGE_RESOURCE)))
                .max(Comparator.comparing(Quantity::getNumericalAmount))
                .orElseThrow();
    }

    /** Returns why the volume cannot be cloned, and the remedy. */
    static Optional<String> findObstacle(SelectedVolume volume, TemporaryVolumes temporaryVolumes) {
        return temporaryVolumes
                .findObstacle(cloneStorageClassName(volume))
                .map(cause -> "%s cannot be cloned: %s. Set cloneStorageClassName, or use another method"
                        .formatted(volume, cause));
    }

    /**
     * Returns a pod that mounts the clone.
     *
     * @param workload the pod that mounts the original, if any
     */
    Pod buildDataMoverPod(String image, @Nullable Pod workload) {
        Pod pod = HelperPodSpecs.buildVolumePod(sourceVolume.path().namespace(), image, name, true, workload);
        // With WaitForFirstConsumer, only the scheduler starts provisioning.
        pod.getSpec().setNodeName(null);
        // The file system must replay its journal. The container's mount stays read-only.
        pod.getSpec().getVolumes().getFirst().getPersistentVolumeClaim().setReadOnly(false);
        // The snapshot of a node-local volume exists only on that node.
        Optional.ofNullable(sourceVolume.pvc().getSpec().getVolumeName())
                .flatMap(volume -> api.get(PersistentVolume.class, null, volume))
                .map(volume -> volume.getSpec().getNodeAffinity())
                .map(VolumeNodeAffinity::getRequired)
                .ifPresent(nodes -> PodPlacement.addRequiredTerms(pod.getSpec(), nodes.getNodeSelectorTerms()));
        return pod;
    }

    /** Deletes the clone of a VolumeSnapshot, if it has one. */
    static void delete(ClusterClient api, ObjectPath snapshot, String snapshotUid) {
        api.get(PersistentVolumeClaim.class, snapshot.namespace(), snapshot.name())
                .filter(pvc -> pvc.hasOwnerReferenceFor(snapshotUid))
                .ifPresent(api::delete);
    }
}

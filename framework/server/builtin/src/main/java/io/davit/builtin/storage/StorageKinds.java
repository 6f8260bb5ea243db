package io.davit.builtin.storage;

import io.davit.builtin.kind.BuiltInKind;
import java.time.Clock;
import java.util.List;

/** Declares PersistentVolume, PersistentVolumeClaim and the {@code storage.k8s.io} kinds. */
public final class StorageKinds {

    private StorageKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "PersistentVolumeClaim", "persistentvolumeclaims")
                        .namespaced()
                        .shortNames("pvc")
                        .subresource("status")
                        .columns(StorageColumns::forPersistentVolumeClaims)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .withStrategy(new PersistentVolumeClaimStrategy()),
                BuiltInKind.of("v1", "PersistentVolume", "persistentvolumes")
                        .shortNames("pv")
                        .subresource("status")
                        .columns(StorageColumns::forPersistentVolumes)
                        .returnsDeletedObject()
                        .metadataChecks(1, 2, 2)
                        .withStrategy(new PersistentVolumeStrategy(Clock.systemUTC())),
                BuiltInKind.of("storage.k8s.io/v1", "CSIDriver", "csidrivers")
                        .columns(StorageColumns::forCsiDrivers)
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .withStrategy(new CsiDriverStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "CSINode", "csinodes")
                        .columns(StorageColumns::forCsiNodes)
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .metadataChecks(1, 1, 1)
                        .withStrategy(new CsiNodeStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "CSIStorageCapacity", "csistoragecapacities")
                        .namespaced()
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .documentsDeleteAsStatus()
                        .metadataChecks(2, 1, 2)
                        .withStrategy(new CsiStorageCapacityStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "StorageClass", "storageclasses")
                        .shortNames("sc")
                        .columns(StorageColumns::forStorageClasses)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .withStrategy(new StorageClassStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttachment", "volumeattachments")
                        .subresource("status")
                        .columns(StorageColumns::forVolumeAttachments)
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .metadataChecks(1, 1, 1)
                        .withStrategy(new VolumeAttachmentStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttributesClass", "volumeattributesclasses")
                        .shortNames("vac")
                        .columns(StorageColumns::forAttributesClasses)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .withStrategy(new VolumeAttributesClassStrategy()));
    }
}

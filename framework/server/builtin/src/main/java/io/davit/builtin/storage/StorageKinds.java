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
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new PersistentVolumeClaimStrategy()),
                BuiltInKind.of("v1", "PersistentVolume", "persistentvolumes")
                        .shortNames("pv")
                        .subresource("status")
                        .columns(StorageColumns::forPersistentVolumes)
                        .returnsDeletedObject()
                        .immutabilityChecks(1)
                        .fullMetadataChecks(2)
                        .finalizerChecks(2)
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
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new CsiNodeStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "CSIStorageCapacity", "csistoragecapacities")
                        .namespaced()
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .documentsDeleteAsStatus()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new CsiStorageCapacityStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "StorageClass", "storageclasses")
                        .shortNames("sc")
                        .columns(StorageColumns::forStorageClasses)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new StorageClassStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttachment", "volumeattachments")
                        .subresource("status")
                        .columns(StorageColumns::forVolumeAttachments)
                        .requiresResourceVersion()
                        .returnsDeletedObject()
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new VolumeAttachmentStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttributesClass", "volumeattributesclasses")
                        .shortNames("vac")
                        .columns(StorageColumns::forAttributesClasses)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new VolumeAttributesClassStrategy()));
    }
}

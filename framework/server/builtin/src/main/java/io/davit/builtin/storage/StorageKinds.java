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
                        .part("status")
                        .columns(StorageColumns::claims)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .rules(new PersistentVolumeClaimStrategy()),
                BuiltInKind.of("v1", "PersistentVolume", "persistentvolumes")
                        .shortNames("pv")
                        .part("status")
                        .columns(StorageColumns::volumes)
                        .returnsDeletedObject()
                        .metadataChecks(1, 2, 2)
                        .rules(new PersistentVolumeStrategy(Clock.systemUTC())),
                BuiltInKind.of("storage.k8s.io/v1", "CSIDriver", "csidrivers")
                        .columns(StorageColumns::drivers)
                        .needsVersion()
                        .returnsDeletedObject()
                        .rules(new CsiDriverStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "CSINode", "csinodes")
                        .columns(StorageColumns::driverNodes)
                        .needsVersion()
                        .returnsDeletedObject()
                        .metadataChecks(1, 1, 1)
                        .rules(new CsiNodeStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "CSIStorageCapacity", "csistoragecapacities")
                        .namespaced()
                        .needsVersion()
                        .returnsDeletedObject()
                        .documentsStatusOfDeletion()
                        .metadataChecks(2, 1, 2)
                        .rules(new CsiStorageCapacityStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "StorageClass", "storageclasses")
                        .shortNames("sc")
                        .columns(StorageColumns::storageClasses)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .rules(new StorageClassStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttachment", "volumeattachments")
                        .part("status")
                        .columns(StorageColumns::attachments)
                        .needsVersion()
                        .returnsDeletedObject()
                        .metadataChecks(1, 1, 1)
                        .rules(new VolumeAttachmentStrategy()),
                BuiltInKind.of("storage.k8s.io/v1", "VolumeAttributesClass", "volumeattributesclasses")
                        .shortNames("vac")
                        .columns(StorageColumns::attributesClasses)
                        .returnsDeletedObject()
                        .metadataChecks(2, 1, 2)
                        .rules(new VolumeAttributesClassStrategy()));
    }
}

package io.davit.scheduler.cluster;

import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

/** The listers for the objects, other than pods and nodes, that scheduling depends on. */
public record Listers(
        ObjectLister<Namespace> namespaces,
        ObjectLister<PodDisruptionBudget> disruptionBudgets,
        ObjectLister<PersistentVolumeClaim> pvcs,
        ObjectLister<PersistentVolume> volumes,
        ObjectLister<StorageClass> storageClasses,
        ObjectLister<CSINode> csiNodes,
        ObjectLister<CSIDriver> csiDrivers,
        ObjectLister<CSIStorageCapacity> storageCapacities,
        ObjectLister<ResourceClaim> resourceClaims,
        ObjectLister<ResourceSlice> resourceSlices,
        ObjectLister<DeviceClass> deviceClasses) {

    /** Provides a lister for each kind. */
    public interface ListerFactory {
        <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind);
    }

    /** Returns a copy with a different lister for ResourceClaims. */
    public Listers withResourceClaims(ObjectLister<ResourceClaim> other) {
        return new Listers(
                namespaces,
                disruptionBudgets,
                pvcs,
                volumes,
                storageClasses,
                csiNodes,
                csiDrivers,
                storageCapacities,
                other,
                resourceSlices,
                deviceClasses);
    }

    /** Returns listers backed by the informers of a running cluster. */
    public static Listers of(Cluster cluster) {
        return from(new ListerFactory() {
            @Override
            public <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind) {
                return ObjectLister.of(cluster.cache(kind));
            }
        });
    }

    public static Listers from(ListerFactory source) {
        return new Listers(
                source.lister(Namespace.class),
                source.lister(PodDisruptionBudget.class),
                source.lister(PersistentVolumeClaim.class),
                source.lister(PersistentVolume.class),
                source.lister(StorageClass.class),
                source.lister(CSINode.class),
                source.lister(CSIDriver.class),
                source.lister(CSIStorageCapacity.class),
                source.lister(ResourceClaim.class),
                source.lister(ResourceSlice.class),
                source.lister(DeviceClass.class));
    }
}

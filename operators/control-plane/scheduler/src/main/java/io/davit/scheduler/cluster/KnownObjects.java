package io.davit.scheduler.cluster;

import io.davit.operator.runtime.controller.Cluster;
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
public record KnownObjects(
        Lookup<Namespace> namespaces,
        Lookup<PodDisruptionBudget> budgets,
        Lookup<PersistentVolumeClaim> claims,
        Lookup<PersistentVolume> volumes,
        Lookup<StorageClass> storageClasses,
        Lookup<CSINode> csiNodes,
        Lookup<CSIDriver> csiDrivers,
        Lookup<CSIStorageCapacity> capacities,
        Lookup<ResourceClaim> resourceClaims,
        Lookup<ResourceSlice> resourceSlices,
        Lookup<DeviceClass> deviceClasses) {

    /** Provides a lister for each kind. */
    public interface Source {
        <T extends HasMetadata> Lookup<T> objects(Class<T> kind);
    }

    /** Returns a copy with a different lister for ResourceClaims. */
    public KnownObjects withResourceClaims(Lookup<ResourceClaim> other) {
        return new KnownObjects(
                namespaces,
                budgets,
                claims,
                volumes,
                storageClasses,
                csiNodes,
                csiDrivers,
                capacities,
                other,
                resourceSlices,
                deviceClasses);
    }

    /** Returns listers backed by the informers of a running cluster. */
    public static KnownObjects of(Cluster cluster) {
        return from(new Source() {
            @Override
            public <T extends HasMetadata> Lookup<T> objects(Class<T> kind) {
                return Lookup.of(cluster.watch(kind, object -> null));
            }
        });
    }

    public static KnownObjects from(Source source) {
        return new KnownObjects(
                source.objects(Namespace.class),
                source.objects(PodDisruptionBudget.class),
                source.objects(PersistentVolumeClaim.class),
                source.objects(PersistentVolume.class),
                source.objects(StorageClass.class),
                source.objects(CSINode.class),
                source.objects(CSIDriver.class),
                source.objects(CSIStorageCapacity.class),
                source.objects(ResourceClaim.class),
                source.objects(ResourceSlice.class),
                source.objects(DeviceClass.class));
    }
}

package io.davit.scheduler.cluster;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of the cluster on which a scheduling decision is based.
 *
 * @param nodes sorted by name
 * @param podIndex the pods on these nodes
 */
public record ClusterSnapshot(List<NodeInfo> nodes, Topology topology, PodIndex podIndex, Listers listers) {

    public static ClusterSnapshot of(List<NodeInfo> nodes, Listers listers) {
        return new ClusterSnapshot(nodes, new Topology(nodes), PodIndex.of(nodes), listers);
    }

    Map<String, String> namespaceLabels(String namespace) {
        return listers.namespaces()
                .get(new Key(null, namespace))
                .map(found -> found.getMetadata().getLabels())
                .orElse(Map.of());
    }

    /** Finds a PVC in the pod's namespace. */
    public Optional<PersistentVolumeClaim> findPvc(PodInfo pod, String name) {
        return listers.pvcs().get(new Key(pod.namespace(), name));
    }

    public Optional<PersistentVolume> findVolume(@Nullable String name) {
        return name == null ? Optional.empty() : listers.volumes().get(new Key(null, name));
    }

    /** Finds the StorageClass of a PVC. */
    public Optional<StorageClass> findStorageClass(PersistentVolumeClaim pvc) {
        String name = pvc.getSpec().getStorageClassName();
        return name == null ? Optional.empty() : listers.storageClasses().get(new Key(null, name));
    }
}

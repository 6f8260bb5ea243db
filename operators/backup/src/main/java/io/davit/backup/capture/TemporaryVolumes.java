package io.davit.backup.capture;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells whether a temporary PVC would get a new volume, and whether that volume would be deleted with it. */
public final class TemporaryVolumes {

    private final ClusterClient api;
    private @Nullable Set<String> classesWithUnclaimedVolumes;

    public TemporaryVolumes(ClusterClient api) {
        this.api = api;
    }

    /** Returns why a StorageClass is unsuitable. */
    public Optional<String> findObstacle(String className) {
        Optional<StorageClass> storageClass = api.get(StorageClass.class, null, className);
        String obstacle;
        if (storageClass.isEmpty()) {
            obstacle = "does not exist";
        } else if ("kubernetes.io/no-provisioner".equals(storageClass.get().getProvisioner())) {
            obstacle = "has no provisioner";
        } else if ("Retain".equals(storageClass.get().getReclaimPolicy())) {
            obstacle = "has the reclaim policy Retain, so each run would leave a volume behind";
        } else if (hasUnclaimedVolume(className)) {
            // Kubernetes binds a PVC to a matching PV regardless of its data source.
            obstacle = "has an unclaimed PV, which could be bound instead of a new one";
        } else {
            return Optional.empty();
        }
        return Optional.of("StorageClass " + className + " " + obstacle);
    }

    private boolean hasUnclaimedVolume(String className) {
        if (classesWithUnclaimedVolumes == null) {
            classesWithUnclaimedVolumes = api.list(PersistentVolume.class, null)
                    .filter(volume -> volume.getSpec().getClaimRef() == null && !volume.isMarkedForDeletion())
                    .flatMap(volume -> Stream.ofNullable(volume.getSpec().getStorageClassName()))
                    .collect(Collectors.toSet());
        }
        return classesWithUnclaimedVolumes.contains(className);
    }
}

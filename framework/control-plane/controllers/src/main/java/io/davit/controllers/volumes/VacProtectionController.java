package io.davit.controllers.volumes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ModifyVolumeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.storage.VolumeAttributesClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes the protection finalizer of a deleted VolumeAttributesClass once no PersistentVolume or PVC refers to it.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/">Volume Attributes Classes</a>
 */
public final class VacProtectionController implements Controller {

    private static final String FINALIZER = "kubernetes.io/vac-protection";
    private static final String ATTRIBUTES_CLASS_INDEX = "VolumeAttributesClass";

    @Override
    public String name() {
        return "volumeattributesclass-protection-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<VolumeAttributesClass> classes = cluster.watch(VolumeAttributesClass.class);
        Cache<PersistentVolume> volumes =
                cluster.indexed(PersistentVolume.class, ATTRIBUTES_CLASS_INDEX, each -> attributesClassNames(each));
        Cache<PersistentVolumeClaim> claims = cluster.indexed(
                PersistentVolumeClaim.class, ATTRIBUTES_CLASS_INDEX, each -> attributesClassNames(each));
        cluster.watchAll(PersistentVolume.class, each -> toKeys(attributesClassNames(each)));
        cluster.watchAll(PersistentVolumeClaim.class, each -> toKeys(attributesClassNames(each)));
        return ControllerClient.requeueOnConflict(key -> {
            classes.get(key)
                    .filter(found -> Finalizers.isTerminatingWithFinalizer(found, FINALIZER))
                    .filter(found -> volumes.find(ATTRIBUTES_CLASS_INDEX, key.name())
                                    .isEmpty()
                            && claims.find(ATTRIBUTES_CLASS_INDEX, key.name()).isEmpty())
                    .ifPresent(found -> Finalizers.remove(cluster, found, FINALIZER));
            return Result.done();
        });
    }

    private static List<String> attributesClassNames(PersistentVolume volume) {
        return Stream.ofNullable(volume.getSpec().getVolumeAttributesClassName())
                .toList();
    }

    /** Returns the requested class, the current one, and the target of a modification in progress. */
    private static List<String> attributesClassNames(PersistentVolumeClaim claim) {
        Optional<PersistentVolumeClaimStatus> status = Optional.ofNullable(claim.getStatus());
        return Stream.of(
                        Optional.ofNullable(claim.getSpec().getVolumeAttributesClassName()),
                        status.map(PersistentVolumeClaimStatus::getCurrentVolumeAttributesClassName),
                        status.map(PersistentVolumeClaimStatus::getModifyVolumeStatus)
                                .map(ModifyVolumeStatus::getTargetVolumeAttributesClassName))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static List<Key> toKeys(List<String> names) {
        return names.stream().map(name -> new Key(null, name)).toList();
    }
}

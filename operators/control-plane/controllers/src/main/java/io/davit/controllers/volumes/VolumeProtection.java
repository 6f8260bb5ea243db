package io.davit.controllers.volumes;

import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.PersistentVolume;

/** Removes the protection finalizer from a deleted PV once it is not bound. */
public final class VolumeProtection implements Controller {

    private static final String FINALIZER = "kubernetes.io/pv-protection";

    @Override
    public String name() {
        return "persistentvolume-protection-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<PersistentVolume> volumes =
                cluster.watch(PersistentVolume.class, volume -> isFree(volume) ? Key.of(volume) : null);
        return Writer.retrying(key -> {
            volumes.get(key)
                    .filter(VolumeProtection::isFree)
                    .ifPresent(volume -> Finalizers.remove(cluster, volume, FINALIZER));
            return Next.change();
        });
    }

    private static boolean isFree(PersistentVolume volume) {
        return Finalizers.blocks(volume, FINALIZER)
                && (volume.getStatus() == null
                        || !"Bound".equals(volume.getStatus().getPhase()));
    }
}

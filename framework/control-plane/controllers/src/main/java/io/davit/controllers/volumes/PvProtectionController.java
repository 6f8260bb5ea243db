package io.davit.controllers.volumes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.PersistentVolume;

/** Removes the protection finalizer from a deleted PV once it is not bound. */
public final class PvProtectionController implements Controller {

    private static final String FINALIZER = "kubernetes.io/pv-protection";

    @Override
    public String name() {
        return "persistentvolume-protection-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<PersistentVolume> volumes =
                cluster.watch(PersistentVolume.class, volume -> canRemoveFinalizer(volume) ? Key.of(volume) : null);
        return ControllerClient.requeueOnConflict(key -> {
            volumes.get(key)
                    .filter(PvProtectionController::canRemoveFinalizer)
                    .ifPresent(volume -> Finalizers.remove(cluster, volume, FINALIZER));
            return Result.done();
        });
    }

    private static boolean canRemoveFinalizer(PersistentVolume volume) {
        return Finalizers.isTerminatingWithFinalizer(volume, FINALIZER)
                && (volume.getStatus() == null
                        || !"Bound".equals(volume.getStatus().getPhase()));
    }
}

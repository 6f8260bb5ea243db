package io.davit.controllers.volumes;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;

/**
 * Records the Event {@code ExternalExpanding} for a bound PVC that requests more than its capacity. Davit has no in-tree
 * volume plugins, so every expansion is the job of an external controller, such as a CSI driver's external-resizer.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims">Expanding
 *     Persistent Volumes Claims</a>
 */
public final class ExpandController implements Controller {

    private static final String STORAGE_RESOURCE = "storage";

    @Override
    public String name() {
        return "persistentvolume-expander-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<PersistentVolumeClaim> claims =
                cluster.watch(PersistentVolumeClaim.class, claim -> isWaitingForResizer(claim) ? Key.of(claim) : null);
        return key -> {
            claims.get(key)
                    .filter(ExpandController::isWaitingForResizer)
                    .ifPresent(claim -> cluster.events()
                            .from("volume_expand")
                            .normal(
                                    claim,
                                    "ExternalExpanding",
                                    "waiting for an external controller to expand this PVC"));
            return Result.done();
        };
    }

    /** A resizer that has started sets a condition. */
    private static boolean isWaitingForResizer(PersistentVolumeClaim claim) {
        if (claim.getStatus() == null || !"Bound".equals(claim.getStatus().getPhase())) {
            return false;
        }
        Quantity requested = claim.getSpec().getResources().getRequests().get(STORAGE_RESOURCE);
        Quantity capacity = claim.getStatus().getCapacity().get(STORAGE_RESOURCE);
        return requested != null
                && capacity != null
                && requested.compareTo(capacity) > 0
                && claim.getStatus().getConditions().stream()
                        .noneMatch(condition -> condition.getType().equals("Resizing")
                                || condition.getType().equals("FileSystemResizePending"));
    }
}

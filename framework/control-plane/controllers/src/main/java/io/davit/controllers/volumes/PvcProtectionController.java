package io.davit.controllers.volumes;

import io.davit.controllers.resources.MetadataInformers;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;

/**
 * Removes the protection finalizer from a deleted PVC once no pod uses it.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection">Storage
 *     object in use protection</a>
 */
public final class PvcProtectionController implements Controller {

    private static final String FINALIZER = "kubernetes.io/pvc-protection";
    private static final String TERMINATING_PVC_INDEX = "namespace of waiting claims";

    private final MetadataInformers informers;

    public PvcProtectionController(MetadataInformers informers) {
        this.informers = informers;
    }

    @Override
    public String name() {
        return "persistentvolumeclaim-protection-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<PersistentVolumeClaim> claims = cluster.watch(
                PersistentVolumeClaim.class,
                claim -> Finalizers.isTerminatingWithFinalizer(claim, FINALIZER) ? Key.of(claim) : null);
        Cache<PersistentVolumeClaim> waiting = cluster.indexed(
                PersistentVolumeClaim.class,
                TERMINATING_PVC_INDEX,
                claim -> Finalizers.isTerminatingWithFinalizer(claim, FINALIZER)
                        ? List.of(claim.getMetadata().getNamespace())
                        : List.of());
        MetadataInformers.ClusterInformers started = informers.register(cluster, new MetadataInformers.Listener() {
            @Override
            public void onUpsert(ServerResource resource, ObjectMeta object) {
                if (object.getDeletionTimestamp() != null) { // The pod may have shut down.
                    onDelete(resource, object);
                }
            }

            @Override
            public void onDelete(ServerResource resource, ObjectMeta object) {
                if (resource.groupResource().equals("pods.")) {
                    waiting.find(TERMINATING_PVC_INDEX, object.getNamespace())
                            .forEach(claim -> cluster.enqueue(Key.of(claim)));
                }
            }
        });
        PvcsInUse used = new PvcsInUse(cluster);
        return started.gateOnCacheSync(ControllerClient.requeueOnConflict(key -> {
            Optional<PersistentVolumeClaim> deleted =
                    claims.get(key).filter(claim -> Finalizers.isTerminatingWithFinalizer(claim, FINALIZER));
            if (deleted.isPresent() && !used.contains(deleted.get())) {
                Finalizers.remove(cluster, deleted.get(), FINALIZER);
            }
            return Result.done();
        }));
    }
}

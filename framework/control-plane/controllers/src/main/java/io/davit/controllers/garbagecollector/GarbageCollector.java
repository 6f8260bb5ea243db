package io.davit.controllers.garbagecollector;

import io.davit.controllers.resources.MetadataInformers;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.concurrent.Semaphore;

/**
 * Deletes objects whose owners no longer exist, following the owner's propagation policy: background, foreground or
 * orphan.
 *
 * <p>An object with a live owner is never deleted: an owner counts as absent only if the API server confirms it or a
 * watch observed its deletion.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/garbage-collection/">Garbage collection</a>
 */
public final class GarbageCollector implements Controller {

    static final String NAME = "garbage-collector-controller";

    /** The number of workers. More would slow down the other clients of a small server. */
    private static final int CONCURRENCY = 2;

    private final MetadataInformers informers;

    public GarbageCollector(MetadataInformers informers) {
        this.informers = informers;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        DependencyGraph graph = new DependencyGraph();
        MetadataInformers.ClusterInformers resources = informers.register(cluster, new MetadataInformers.Listener() {
            @Override
            public void onUpsert(ServerResource resource, ObjectMeta object) {
                enqueue(graph.observe(new GraphNode(resource, object)));
            }

            @Override
            public void onDelete(ServerResource resource, ObjectMeta object) {
                enqueue(graph.remove(new GraphNode(resource, object)));
            }

            private void enqueue(Iterable<String> uids) {
                uids.forEach(uid -> cluster.enqueue(GarbageCollectorWorker.keyOf(uid)));
            }
        });
        GarbageCollectorWorker collector = new GarbageCollectorWorker(cluster, graph, resources);
        Semaphore permits = new Semaphore(CONCURRENCY);
        return resources.gateOnCacheSync(key -> {
            permits.acquire();
            try {
                return graph.get(key.name()).map(collector::process).orElseGet(Result::done);
            } finally {
                permits.release();
            }
        });
    }
}

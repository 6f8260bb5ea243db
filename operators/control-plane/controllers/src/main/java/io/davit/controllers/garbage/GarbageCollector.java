package io.davit.controllers.garbage;

import io.davit.controllers.resources.AllObjects;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.concurrent.Semaphore;

/**
 * Deletes objects whose owners are all gone, in the background, in the foreground or not at all, as whoever deleted the owner said.
 *
 * <p>Nothing is deleted that has a living owner: that one is gone, the server says, or a watch that saw it go.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/garbage-collection/">Garbage collection</a>
 */
public final class GarbageCollector implements Controller {

    static final String NAME = "garbage-collector-controller";

    /** So many objects are seen to at the same time: with more, other clients of a small server would notice. */
    private static final int AT_ONCE = 2;

    private final AllObjects objects;

    public GarbageCollector(AllObjects objects) {
        this.objects = objects;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Graph graph = new Graph();
        AllObjects.Watching resources = objects.in(cluster, new AllObjects.Listener() {
            @Override
            public void present(ServerResource resource, ObjectMeta object) {
                wake(graph.observe(new Item(resource, object)));
            }

            @Override
            public void gone(ServerResource resource, ObjectMeta object) {
                wake(graph.remove(new Item(resource, object)));
            }

            private void wake(Iterable<String> uids) {
                uids.forEach(uid -> cluster.wake(Collector.keyOf(uid)));
            }
        });
        Collector collector = new Collector(cluster, graph, resources);
        Semaphore places = new Semaphore(AT_ONCE);
        return resources.beside(key -> {
            places.acquire();
            try {
                return graph.get(key.name()).map(collector::attend).orElseGet(Next::change);
            } finally {
                places.release();
            }
        });
    }
}

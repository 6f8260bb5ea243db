package io.davit.controllers.resources;

import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Reconciler;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shared metadata-only informers for all resources of a cluster. */
public final class MetadataInformers {

    private static final Set<String> IGNORED_RESOURCES = Set.of("events.", "events.events.k8s.io");
    private static final String CRDS_RESOURCE = "customresourcedefinitions.apiextensions.k8s.io";
    private static final String NAMESPACES_RESOURCE = "namespaces.";
    private static final Key DISCOVERY_KEY = new Key("", "resources");
    private static final Duration DISCOVERY_PERIOD = Duration.ofMinutes(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration SHORT_RETRY_DELAY = Duration.ofMillis(50);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    private final IdentityHashMap<KubernetesClient, ClusterInformers> informersByClient = new IdentityHashMap<>();

    /** Receives events for all objects, including those that already exist. */
    public interface Listener {

        /** Called when an object is added or updated. */
        void onUpsert(ServerResource resource, ObjectMeta object);

        void onDelete(ServerResource resource, ObjectMeta object);
    }

    /**
     * Adds a listener before the watches start. The first controller to do so maintains the watches for all, so each
     * must wrap its reconcile function with {@link ClusterInformers#gateOnCacheSync}.
     */
    public synchronized ClusterInformers register(Cluster cluster, Listener listener) {
        ClusterInformers started = informersByClient.computeIfAbsent(
                ControlPlaneCluster.of(cluster).commonClient(), client -> {
                    ClusterInformers begun = new ClusterInformers(cluster);
                    cluster.onStop(() -> stop(client, begun));
                    return begun;
                });
        started.listeners.add(listener);
        return started;
    }

    private synchronized void stop(KubernetesClient client, ClusterInformers informers) {
        informersByClient.remove(client);
        informers.stop();
    }

    /** The watches of one cluster. */
    public static final class ClusterInformers {

        private final Cluster cluster;
        private final ClusterClient api;
        private final List<Listener> listeners = new CopyOnWriteArrayList<>();
        private final Map<ServerResource, MetadataInformer> watches = new ConcurrentHashMap<>();
        private Set<String> crdNames = Set.of();
        private volatile Discovery discovery = new Discovery(List.of(), Map.of());
        private volatile boolean synced;

        /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
        private final Lock lock = new ReentrantLock();

        /** Enqueues a discovery refresh in the controller that started the watches. */
        private ClusterInformers(Cluster cluster) {
            this.cluster = cluster;
            this.api = cluster.api().through(ControlPlaneCluster.of(cluster).commonClient());
            cluster.enqueue(DISCOVERY_KEY);
        }

        /**
         * Wraps a controller's reconcile function, so that it runs only once the caches have synced and the watches'
         * own keys are handled too.
         */
        public Reconciler gateOnCacheSync(Reconciler delegate) {
            return key -> {
                if (key.equals(DISCOVERY_KEY)) {
                    return refresh();
                }
                return synced ? delegate.reconcile(key) : Result.requeueAfter(SHORT_RETRY_DELAY);
            };
        }

        /** Refreshes discovery, and returns when to do so again even if no CRD changes. */
        private Result refresh() {
            lock.lock();
            try {
                discovery = Discovery.read(cluster.api()::read);
                List<ServerResource> desired = discovery.deletableResources().stream()
                        .filter(resource -> !IGNORED_RESOURCES.contains(resource.groupResource()))
                        .toList();
                Set<String> before = crdNames;
                crdNames = listCached(CRDS_RESOURCE).map(ObjectMeta::getName).collect(Collectors.toSet());
                watches.entrySet().removeIf(watch -> {
                    ServerResource resource = watch.getKey();
                    if (desired.contains(resource)) {
                        return false;
                    }
                    watch.getValue().close();
                    if (before.contains(resource.groupResource()) && !crdNames.contains(resource.groupResource())) {
                        // Its objects were deleted with the CRD, and the watch may have ended before reporting that.
                        watch.getValue().cachedObjects().forEach(object -> onDelete(resource, object));
                    }
                    return true;
                });
                List<CompletableFuture<Void>> starting = new ArrayList<>();
                for (ServerResource resource : desired) {
                    if (!watches.containsKey(resource)) {
                        MetadataInformer watch = watch(resource);
                        watches.put(resource, watch);
                        starting.add(watch.start());
                    }
                }
                // A watch that cannot list yet keeps retrying, without blocking the others any longer.
                CompletableFuture.allOf(starting.toArray(CompletableFuture[]::new))
                        .completeOnTimeout(null, SYNC_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
                synced = true;
                return Result.requeueAfter(discovery.failedGroupVersions().isEmpty() ? DISCOVERY_PERIOD : RETRY_DELAY);
            } finally {
                lock.unlock();
            }
        }

        /** Returns all resources as of the last discovery. */
        public List<ServerResource> servedResources() {
            return discovery.resources();
        }

        /** Returns the groups that failed the last discovery, with the error. */
        public Map<String, String> failedGroups() {
            return discovery.failedGroupVersions();
        }

        /** Returns an object from the cache; also empty if its resource is not watched. */
        public Optional<ObjectMeta> getCached(ServerResource resource, @Nullable String namespace, String name) {
            return Optional.ofNullable(watches.get(resource)).flatMap(watch -> watch.getCached(namespace, name));
        }

        /** Returns when a namespace started terminating; empty if it is not terminating. */
        public Optional<Instant> terminatingSince(@Nullable String namespace) {
            return listCached(NAMESPACES_RESOURCE)
                    .filter(each -> each.getName().equals(namespace) && each.getDeletionTimestamp() != null)
                    .map(each -> Instant.parse(each.getDeletionTimestamp()))
                    .findFirst();
        }

        private Stream<ObjectMeta> listCached(String groupResource) {
            return watches.entrySet().stream()
                    .filter(watch -> watch.getKey().groupResource().equals(groupResource))
                    .flatMap(watch -> watch.getValue().cachedObjects());
        }

        /** Returns all cached objects in a namespace. */
        public Map<ServerResource, List<ObjectMeta>> namespaceContent(String namespace) {
            Map<ServerResource, List<ObjectMeta>> content = new HashMap<>();
            watches.forEach((resource, watch) -> {
                List<ObjectMeta> objects = resource.namespaced() ? watch.cachedObjectsIn(namespace) : List.of();
                if (!objects.isEmpty()) {
                    content.put(resource, objects);
                }
            });
            return content;
        }

        /**
         * Returns the resource of a kind in its preferred version; empty if the kind is not served in the given
         * version.
         */
        public Optional<ServerResource> findResource(String apiVersion, String kind) {
            Discovery now = discovery;
            return now.resourcesInAllVersions().stream()
                    .filter(match ->
                            match.kind().equals(kind) && match.apiVersion().equals(apiVersion))
                    .findFirst()
                    .flatMap(match -> now.resources().stream()
                            .filter(resource -> resource.groupResource().equals(match.groupResource()))
                            .findFirst());
        }

        private MetadataInformer watch(ServerResource resource) {
            return new MetadataInformer(
                    api,
                    resource,
                    object -> {
                        listeners.forEach(listener -> listener.onUpsert(resource, object));
                        refreshDiscovery(resource);
                    },
                    object -> {
                        onDelete(resource, object);
                        refreshDiscovery(resource);
                    });
        }

        private void onDelete(ServerResource resource, ObjectMeta object) {
            listeners.forEach(listener -> listener.onDelete(resource, object));
        }

        /** Triggers a discovery refresh when a CRD changes. */
        private void refreshDiscovery(ServerResource changed) {
            if (changed.groupResource().equals(CRDS_RESOURCE)) {
                cluster.enqueue(DISCOVERY_KEY);
            }
        }

        private void stop() {
            lock.lock();
            try {
                watches.values().forEach(MetadataInformer::close);
            } finally {
                lock.unlock();
            }
        }
    }
}

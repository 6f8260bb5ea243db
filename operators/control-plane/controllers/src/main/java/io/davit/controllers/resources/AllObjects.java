package io.davit.controllers.resources;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.controller.Controller.Reconcile;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.watch.Key;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metadata of all objects of a cluster, watched once for all controllers that want them. */
public final class AllObjects {

    private static final Set<String> NOT_WATCHED = Set.of("events.", "events.events.k8s.io");
    private static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";
    private static final String NAMESPACES = "namespaces.";
    private static final Key RESOURCES = new Key("", "resources");
    private static final Duration AGAIN = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration SHORTLY = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final IdentityHashMap<KubernetesClient, Watching> clusters = new IdentityHashMap<>();

    /** Is told of objects, those that are there already included. */
    public interface Listener {

        /** An object is there, or has changed. */
        void present(ServerResource resource, ObjectMeta object);

        void gone(ServerResource resource, ObjectMeta object);
    }

    /**
     * Adds a listener before the watches start. The first controller that does so keeps them up to date for all, so each has to wrap its own
     * reconciling with {@link Watching#beside}.
     */
    public synchronized Watching in(Cluster cluster, Listener listener) {
        Watching watching = clusters.computeIfAbsent(cluster.commonClient(), client -> {
            Watching begun = new Watching(cluster);
            cluster.onStop(() -> stop(client, begun));
            return begun;
        });
        watching.listeners.add(listener);
        return watching;
    }

    private synchronized void stop(KubernetesClient client, Watching watching) {
        clusters.remove(client);
        watching.stop();
    }

    /** The watches of one cluster. */
    public static final class Watching {

        private final Cluster cluster;
        private final ApiClient api;
        private final List<Listener> listeners = new CopyOnWriteArrayList<>();
        private final Map<ServerResource, MetadataWatch> watches = new ConcurrentHashMap<>();
        private Set<String> defined = Set.of();
        private volatile Discovery discovery = new Discovery(List.of(), Map.of());
        private volatile boolean known;

        /** Has the controller that began this watch look which resources there are. */
        private Watching(Cluster cluster) {
            this.cluster = cluster;
            this.api = cluster.api().through(cluster.commonClient());
            cluster.wake(RESOURCES);
        }

        /** What a controller does about its own keys, once all objects are known, and these watches about theirs. */
        public Reconcile beside(Reconcile own) {
            return key -> {
                if (key.equals(RESOURCES)) {
                    return refresh();
                }
                return known ? own.reconcile(key) : Next.after(SHORTLY);
            };
        }

        /** Looks which resources there are now, and says when to look again though no definition changed. */
        private synchronized Next refresh() {
            discovery = Discovery.read(cluster.api());
            List<ServerResource> wanted = discovery.deletable().stream()
                    .filter(resource -> !NOT_WATCHED.contains(resource.groupResource()))
                    .toList();
            Set<String> before = defined;
            defined = all(DEFINITIONS).map(ObjectMeta::getName).collect(Collectors.toSet());
            watches.entrySet().removeIf(watch -> {
                ServerResource resource = watch.getKey();
                if (wanted.contains(resource)) {
                    return false;
                }
                watch.getValue().close();
                if (before.contains(resource.groupResource()) && !defined.contains(resource.groupResource())) {
                    // Its objects went with the definition; the watch may have ended before it could tell.
                    watch.getValue().known().forEach(object -> gone(resource, object));
                }
                return true;
            });
            List<CompletableFuture<Void>> starting = new ArrayList<>();
            for (ServerResource resource : wanted) {
                if (!watches.containsKey(resource)) {
                    MetadataWatch watch = watch(resource);
                    watches.put(resource, watch);
                    starting.add(watch.start());
                }
            }
            // One that cannot be listed now goes on trying, and holds up nobody for longer.
            CompletableFuture.allOf(starting.toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            known = true;
            return Next.after(discovery.failed().isEmpty() ? AGAIN : SOON);
        }

        /** All resources, as they were at the last look. */
        public List<ServerResource> served() {
            return discovery.resources();
        }

        /** Groups that could not be read at the last look, with the reason. */
        public Map<String, String> undiscovered() {
            return discovery.failed();
        }

        /** An object, as it was last reported; empty as well for resources that are not watched. */
        public Optional<ObjectMeta> known(ServerResource resource, @Nullable String namespace, String name) {
            return Optional.ofNullable(watches.get(resource)).flatMap(watch -> watch.known(namespace, name));
        }

        /** Since when a namespace has been terminating; empty if it is not. */
        public Optional<Instant> endOf(@Nullable String namespace) {
            return all(NAMESPACES)
                    .filter(each -> each.getName().equals(namespace) && each.getDeletionTimestamp() != null)
                    .map(each -> Instant.parse(each.getDeletionTimestamp()))
                    .findFirst();
        }

        private Stream<ObjectMeta> all(String groupResource) {
            return watches.entrySet().stream()
                    .filter(watch -> watch.getKey().groupResource().equals(groupResource))
                    .flatMap(watch -> watch.getValue().known());
        }

        /** All objects in a namespace, as far as they have been reported. */
        public Map<ServerResource, List<ObjectMeta>> content(String namespace) {
            Map<ServerResource, List<ObjectMeta>> content = new HashMap<>();
            watches.forEach((resource, watch) -> {
                List<ObjectMeta> objects = resource.namespaced() ? watch.knownIn(namespace) : List.of();
                if (!objects.isEmpty()) {
                    content.put(resource, objects);
                }
            });
            return content;
        }

        /** The resource of a kind in its preferred version; empty if the kind is not served in the named one. */
        public Optional<ServerResource> find(String apiVersion, String kind) {
            Discovery now = discovery;
            return now.allVersions().stream()
                    .filter(named ->
                            named.kind().equals(kind) && named.apiVersion().equals(apiVersion))
                    .findFirst()
                    .flatMap(named -> now.resources().stream()
                            .filter(resource -> resource.groupResource().equals(named.groupResource()))
                            .findFirst());
        }

        private MetadataWatch watch(ServerResource resource) {
            return new MetadataWatch(
                    api,
                    resource,
                    object -> {
                        listeners.forEach(listener -> listener.present(resource, object));
                        lookAgain(resource);
                    },
                    object -> {
                        gone(resource, object);
                        lookAgain(resource);
                    });
        }

        private void gone(ServerResource resource, ObjectMeta object) {
            listeners.forEach(listener -> listener.gone(resource, object));
        }

        /** Resources come and go with their definitions. */
        private void lookAgain(ServerResource changed) {
            if (changed.groupResource().equals(DEFINITIONS)) {
                cluster.wake(RESOURCES);
            }
        }

        private synchronized void stop() {
            watches.values().forEach(MetadataWatch::close);
        }
    }
}

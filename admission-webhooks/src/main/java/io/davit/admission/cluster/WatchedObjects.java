package io.davit.admission.cluster;

import io.davit.admission.known.CacheBudget;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ReadThrough;
import io.davit.admission.known.RequiredObjects;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.operator.RbacRule;
import io.davit.operator.cache.Informer;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Caches the objects that policies read, using watches, so that a review needs no API request for those that exist. */
@RbacRule(
        resources = "namespaces",
        verbs = {"get", "list", "watch"})
public final class WatchedObjects implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedObjects.class);
    private static final Duration INITIAL_SYNC_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration WATCH_SUSPENSION_DURATION = Duration.ofMinutes(5);

    /** Long enough for a watch to reconnect after a restart of the API server. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(30);

    private final ClusterClient api;
    private final ClusterReader cluster;
    private final KnownObjects knownObjects = new KnownObjects();
    private final Map<RequiredObjects, Informer<GenericKubernetesResource>> informers = new ConcurrentHashMap<>();
    private final Map<GroupVersionKind, ServedResource> resources = new ConcurrentHashMap<>();
    private final Map<GroupVersionKind, Instant> suspendedUntil = new ConcurrentHashMap<>();
    private final CacheBudget budget;
    private final Clock clock;
    private final Set<GroupVersionKind> unservedKinds = ConcurrentHashMap.newKeySet();
    private final Set<RequiredObjects> optionalObjects = ConcurrentHashMap.newKeySet();
    private final Map<RequiredObjects, Instant> failingSince = new ConcurrentHashMap<>();
    private volatile Map<RequiredObjects, String> staleWatches = Map.of();
    private volatile Runnable listener = () -> {};

    /** @param maxBytes the {@linkplain CacheBudget memory budget} */
    public WatchedObjects(ClusterClient api, long maxBytes, Clock clock) {
        this.budget = new CacheBudget(knownObjects, maxBytes);
        this.clock = clock;
        this.api = api;
        this.cluster = createReader(api);
    }

    public static ClusterReader createReader(ClusterClient api) {
        return new StreamingClusterReader(api);
    }

    /** Returns the estimated heap usage of the cache. */
    public long estimatedBytes() {
        return budget.estimatedBytes();
    }

    public KnownObjects knownObjects() {
        return knownObjects;
    }

    /** Returns the objects for one review, which include those that were created a moment ago. */
    public KnownObjects forReview() {
        UncachedReader reader = new UncachedReader(cluster);
        return ReadThrough.over(
                knownObjects,
                query -> findWatchedResource(query.kind(), query.namespace())
                        .map(resource -> reader.read(resource, query))
                        .orElse(List.of()));
    }

    /** Returns the resource if a watch would report its objects in the namespace, which is empty for the cluster scope. */
    private Optional<ServedResource> findWatchedResource(GroupVersionKind kind, String namespace) {
        RequiredObjects objects = new RequiredObjects(kind, namespace);
        return Optional.ofNullable(resources.get(kind))
                .filter(resource -> resource.namespaced() != namespace.isEmpty())
                .filter(_ -> informers.keySet().stream().anyMatch(objects::overlaps));
    }

    /** Sets the listener that is called after each change to the cache. */
    public void onChange(Runnable listener) {
        this.listener = listener;
    }

    /** Returns whether the cluster did not serve the kind when it was last required. */
    public boolean isUnserved(GroupVersionKind kind) {
        return unservedKinds.contains(kind);
    }

    /**
     * Starts the missing watches and waits for them to sync. A kind that the cluster does not serve has no objects
     * until a later call discovers it.
     *
     * @throws ClusterReader.RequestFailedException if the cluster is unreachable or a permission is missing
     */
    public synchronized void watch(Collection<RequiredObjects> required) {
        List<RequiredObjects> missing = required.stream()
                .filter(each -> !informers.containsKey(each) && !suspendedUntil.containsKey(each.kind()))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        List<ServedResource> served = ServedResource.discover(cluster);
        Map<RequiredObjects, ServedResource> found = new LinkedHashMap<>();
        for (RequiredObjects each : missing) {
            Optional<ServedResource> resource = ServedResource.findByKind(each.kind(), served);
            if (resource.isPresent()) {
                requireWatchable(resource.get().path(each.namespace()));
                found.put(each, resource.get());
            } else if (unservedKinds.add(each.kind())) {
                LOG.warn("No objects of kind {} are available until the cluster serves it", each.kind());
            }
        }
        found.forEach((each, resource) -> {
            watch(each, resource);
            unservedKinds.remove(each.kind());
        });
    }

    /** Watches objects that policies can do without. After a failure, {@link #refresh} tries again. */
    public synchronized void watchIfPossible(Collection<RequiredObjects> optional) {
        for (RequiredObjects each : optional) {
            if (optionalObjects.add(each)) {
                tryWatch(each)
                        .ifPresent(e -> LOG.warn(
                                "Policies ignore the {} until the service can list and watch them: {}",
                                each,
                                e.getMessage()));
            }
        }
    }

    private Optional<RuntimeException> tryWatch(RequiredObjects objects) {
        try {
            watch(List.of(objects));
            return Optional.empty();
        } catch (ClusterReader.RequestFailedException e) {
            return Optional.of(e);
        }
    }

    /** Updates {@link #staleWatches}. Call it every few seconds, from one thread. */
    public void checkWatches() {
        Instant now = clock.instant();
        Map<RequiredObjects, String> stale = new HashMap<>();
        failingSince.keySet().retainAll(informers.keySet());
        informers.forEach((objects, informer) -> {
            String problem = informer.problem();
            if (problem == null) {
                failingSince.remove(objects);
            } else if (!now.isBefore(
                    failingSince.computeIfAbsent(objects, any -> now).plus(STALE_AFTER))) {
                stale.put(objects, problem);
            }
        });
        staleWatches = Map.copyOf(stale);
    }

    /** Returns the objects whose watch keeps failing, with the error. The cache still has their last known state. */
    public Map<RequiredObjects, String> staleWatches() {
        return staleWatches;
    }

    /** Starts each missing watch that it can, and reloads the evicted objects that may fit again. */
    public synchronized void refresh(Collection<RequiredObjects> required) {
        suspendedUntil.forEach((kind, until) -> {
            if (!clock.instant().isBefore(until)) {
                budget.resumeTracking(kind);
                suspendedUntil.remove(kind);
            }
        });
        Set<GroupVersionKind> failed = new HashSet<>();
        Stream.concat(required.stream(), optionalObjects.stream())
                .forEach(each -> tryWatch(each).ifPresent(e -> {
                    failed.add(each.kind());
                    if (required.contains(each)) {
                        LOG.warn("Failed to watch the {}: {}", each, e.getMessage());
                    }
                }));
        List.copyOf(knownObjects.evicted()).stream()
                .map(RequiredObjects::kind)
                .filter(kind -> !failed.contains(kind))
                .forEach(budget::markSynced);
        budget.reloadEvicted((collection, action) -> ServedResource.findByKind(
                        collection.kind(), ServedResource.discover(cluster))
                .ifPresent(resource -> cluster.list(resource, collection.namespace(), object -> {
                    Meta.of(object).node().remove("managedFields");
                    action.accept(object);
                })));
    }

    /** Stops all other watches, and drops the objects that only they cached. */
    public synchronized void stopWatchesExcept(Set<RequiredObjects> required) {
        for (RequiredObjects each : List.copyOf(informers.keySet())) {
            if (!required.contains(each) && !optionalObjects.contains(each)) {
                // A narrower watch takes over before the wider one ends.
                List<RequiredObjects> remaining = required.stream()
                        .filter(other -> other.kind().equals(each.kind()))
                        .toList();
                try {
                    watch(remaining);
                } catch (ClusterReader.RequestFailedException e) {
                    LOG.warn("Failed to narrow the watch of kind {}: {}", each.kind(), e.getMessage());
                    continue;
                }
                stopWatch(each);
            }
        }
    }

    private void stopWatch(RequiredObjects objects) {
        Informer<?> watch = informers.remove(objects);
        if (watch != null) {
            watch.close();
        }
        budget.removeCollections(collection -> informers.keySet().stream().noneMatch(collection::overlaps));
    }

    /** Fails fast on a missing permission, which a reflector would retry forever. */
    private void requireWatchable(String path) {
        String version =
                cluster.get(path + "?limit=1").at("/metadata/resourceVersion").asString("");
        try {
            api.open(path + "?watch=true&timeoutSeconds=1&resourceVersion=" + version)
                    .close();
        } catch (KubernetesClientException e) {
            throw new ClusterReader.RequestFailedException(e.getCode(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new ClusterReader.RequestFailedException(0, path + " cannot be watched: " + e.getMessage());
        }
    }

    private void watch(RequiredObjects objects, ServedResource resource) {
        String path = resource.path(objects.namespace());
        Informer<GenericKubernetesResource> watch = api.streamingInformer(
                path,
                GenericKubernetesResource.class,
                WatchedObjects::withoutManagedFields,
                change -> updateCache(resource, change.object(), change.after() == null));
        resources.put(objects.kind(), resource);
        informers.put(objects, watch);
        try {
            watch.start()
                    .orTimeout(INITIAL_SYNC_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            stopWatch(objects);
            if (!suspendedUntil.containsKey(objects.kind())) {
                throw new ClusterReader.RequestFailedException(0, path + " cannot be watched: " + watch.problem());
            }
        }
    }

    private void updateCache(ServedResource resource, GenericKubernetesResource received, boolean deleted) {
        byte[] json;
        try {
            json = api.toTree(received).toString().getBytes(StandardCharsets.UTF_8);
        } finally {
            stripToIdentity(received);
        }
        ObjectNode object = resource.withTypeMeta(Json.parseObject(json));
        if (deleted) {
            budget.remove(object);
        } else {
            budget.put(object);
        }
        budget.untrackedKinds().forEach(this::suspendWatches);
        listener.run();
    }

    /** The informer needs no more to detect changes, and its copy would be outside the budget. */
    private static void stripToIdentity(GenericKubernetesResource object) {
        ObjectMeta identity = new ObjectMeta();
        identity.setNamespace(object.getMetadata().getNamespace());
        identity.setName(object.getMetadata().getName());
        identity.setResourceVersion(object.getMetadata().getResourceVersion());
        object.setMetadata(identity);
        object.setAdditionalProperties(Map.of());
    }

    private void suspendWatches(GroupVersionKind kind) {
        suspendedUntil.putIfAbsent(kind, clock.instant().plus(WATCH_SUSPENSION_DURATION));
        informers.keySet().stream().filter(each -> each.kind().equals(kind)).forEach(this::stopWatch);
    }

    private static GenericKubernetesResource withoutManagedFields(GenericKubernetesResource object) {
        object.getMetadata().setManagedFields(null);
        return object;
    }

    /**
     * Returns a namespace, falling back to the API server on a cache miss.
     *
     * @throws ApiException if the namespace does not exist
     */
    public ObjectNode getNamespace(String name) {
        ObjectNode watched = knownObjects.get(KnownObjects.NAMESPACE, "", name);
        if (watched != null) {
            return watched;
        }
        if (!Names.dns1123Label(name).isEmpty()) {
            throw namespaceNotFound(name);
        }
        try {
            return cluster.get("/api/v1/namespaces/" + name);
        } catch (ClusterReader.RequestFailedException e) {
            throw e.isNotFound() ? namespaceNotFound(name) : e;
        }
    }

    private static ApiException namespaceNotFound(String namespace) {
        return ApiException.notFound(new GroupResource("", "namespaces"), namespace);
    }

    @Override
    public synchronized void close() {
        informers.values().forEach(Informer::close);
    }
}

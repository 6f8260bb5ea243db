package io.davit.admission.cluster;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.operator.RbacRule;
import io.davit.operator.cache.Informer;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Caches the objects that policies read, using watches, so that a review needs no API request. */
@RbacRule(
        resources = "namespaces",
        verbs = {"get", "list", "watch"})
public final class WatchedObjects implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedObjects.class);
    private static final Duration FIRST_LIST = Duration.ofMinutes(2);

    private final ClusterClient api;
    private final ClusterReader cluster;
    private final KnownObjects known = new KnownObjects();
    private final Map<RequiredObjects, Informer<GenericKubernetesResource>> watches = new HashMap<>();
    private final Set<GroupVersionKind> unserved = ConcurrentHashMap.newKeySet();
    private volatile Runnable listener = () -> {};

    public WatchedObjects(ClusterClient api) {
        this.api = api;
        this.cluster = reader(api);
    }

    public static ClusterReader reader(ClusterClient api) {
        return (path, accept) -> {
            try {
                return Json.parseObject(api.readBytes(path, accept));
            } catch (KubernetesClientException e) {
                throw new ClusterReader.Refused(e.getCode(), String.valueOf(e.getMessage()));
            }
        };
    }

    public KnownObjects known() {
        return known;
    }

    /** Sets the listener that is called after each change to the cache. */
    public void onChange(Runnable listener) {
        this.listener = listener;
    }

    /** Returns whether the cluster did not serve the kind when it was last required. */
    public boolean isUnserved(GroupVersionKind kind) {
        return unserved.contains(kind);
    }

    /**
     * Starts the missing watches and waits for them to sync. A kind that the cluster does not serve has no objects
     * until a later call discovers it.
     *
     * @throws ClusterReader.Refused if the cluster is unreachable or a permission is missing
     */
    public synchronized void watch(Collection<RequiredObjects> needed) {
        List<RequiredObjects> missing =
                needed.stream().filter(each -> !watches.containsKey(each)).toList();
        if (missing.isEmpty()) {
            return;
        }
        List<ServedResource> served = ServedResource.discover(cluster);
        Map<RequiredObjects, ServedResource> found = new LinkedHashMap<>();
        for (RequiredObjects each : missing) {
            Optional<ServedResource> resource = ServedResource.of(each.kind(), served);
            if (resource.isPresent()) {
                requireWatchable(resource.get().path(each.namespace()));
                found.put(each, resource.get());
            } else if (unserved.add(each.kind())) {
                LOG.warn("No objects of kind {} are available until the cluster serves it", each.kind());
            }
        }
        found.forEach((each, resource) -> {
            watches.put(each, watch(resource, each.namespace()));
            unserved.remove(each.kind());
        });
    }

    /** Stops all other watches, and drops the objects that only they cached. */
    public synchronized void retain(Set<RequiredObjects> needed) {
        for (RequiredObjects each : List.copyOf(watches.keySet())) {
            if (!needed.contains(each)) {
                // A narrower watch takes over before the wider one ends.
                List<RequiredObjects> remaining = needed.stream()
                        .filter(other -> other.kind().equals(each.kind()))
                        .toList();
                try {
                    watch(remaining);
                } catch (ClusterReader.Refused e) {
                    LOG.warn("Failed to narrow the watch of kind {}: {}", each.kind(), e.getMessage());
                    continue;
                }
                Objects.requireNonNull(watches.remove(each)).close();
                known.all(each.kind()).stream()
                        .filter(object -> watches.keySet().stream().noneMatch(other -> other.contains(object)))
                        .forEach(known::remove);
            }
        }
    }

    /** Fails fast on a missing permission, which a reflector would retry forever. */
    private void requireWatchable(String path) {
        String version =
                cluster.get(path + "?limit=1").at("/metadata/resourceVersion").asString("");
        try {
            api.open(path + "?watch=true&timeoutSeconds=1&resourceVersion=" + version)
                    .close();
        } catch (KubernetesClientException e) {
            throw new ClusterReader.Refused(e.getCode(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new ClusterReader.Refused(0, path + " cannot be watched: " + e.getMessage());
        }
    }

    private Informer<GenericKubernetesResource> watch(ServedResource resource, String namespace) {
        Informer<GenericKubernetesResource> watch = api.informer(
                resource.path(namespace),
                GenericKubernetesResource.class,
                WatchedObjects::withoutManagedFields,
                change -> {
                    ObjectNode object = resource.typed(Json.parseObject(
                            api.toTree(change.object()).toString().getBytes(StandardCharsets.UTF_8)));
                    if (change.after() == null) {
                        known.remove(object);
                    } else {
                        known.put(object);
                    }
                    listener.run();
                });
        try {
            watch.start().orTimeout(FIRST_LIST.toSeconds(), TimeUnit.SECONDS).join();
            return watch;
        } catch (CompletionException e) {
            watch.close();
            throw new ClusterReader.Refused(0, resource.path(namespace) + " cannot be watched: " + watch.problem());
        }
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
    public ObjectNode namespace(String name) {
        ObjectNode watched = known.get(KnownObjects.NAMESPACE, "", name);
        if (watched != null) {
            return watched;
        }
        if (!Names.dns1123Label(name).isEmpty()) {
            throw notFound(name);
        }
        try {
            return cluster.get("/api/v1/namespaces/" + name);
        } catch (ClusterReader.Refused e) {
            throw e.isNotFound() ? notFound(name) : e;
        }
    }

    private static ApiException notFound(String namespace) {
        return ApiException.notFound(new GroupResource("", "namespaces"), namespace);
    }

    @Override
    public synchronized void close() {
        watches.values().forEach(Informer::close);
    }
}

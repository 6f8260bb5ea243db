package io.davit.admission.cluster;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.operator.RbacRule;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.informer.Reflector;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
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

    private final ApiClient api;
    private final ClusterReader cluster;
    private final KnownObjects known = new KnownObjects();
    private final Set<RequiredObjects> unserved;
    private final List<Reflector<GenericKubernetesResource>> watches = new ArrayList<>();

    public WatchedObjects(ApiClient api, Set<RequiredObjects> needed) {
        this.api = api;
        this.cluster = reader(api);
        this.unserved = new LinkedHashSet<>(needed);
    }

    public static ClusterReader reader(ApiClient api) {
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

    /**
     * Starts the missing watches and waits for them to sync. A kind that the cluster does not serve has no objects
     * until a later call discovers it.
     *
     * @throws ClusterReader.Refused if the cluster is unreachable or a permission is missing
     */
    public synchronized void start() {
        if (unserved.isEmpty()) {
            return;
        }
        List<ServedResource> served = ServedResource.discover(cluster);
        for (RequiredObjects requiredObjects : List.copyOf(unserved)) {
            ServedResource.of(requiredObjects.kind(), served)
                    .ifPresentOrElse(
                            resource -> {
                                watch(resource, requiredObjects.namespace());
                                unserved.remove(requiredObjects);
                            },
                            () -> LOG.warn(
                                    "Policy parameters of kind {} are unavailable, because the cluster does not serve it",
                                    requiredObjects.kind()));
        }
    }

    private void watch(ServedResource resource, String namespace) {
        // Fail fast on a missing permission; a reflector would retry forever.
        cluster.get(resource.path(namespace) + "?limit=1");
        Reflector<GenericKubernetesResource> watch = new Reflector<>(
                api,
                resource.path(namespace),
                GenericKubernetesResource.class,
                WatchedObjects::withoutManagedFields,
                change -> {
                    ObjectNode object = resource.typed(Json.parseObject(
                            api.tree(change.object()).toString().getBytes(StandardCharsets.UTF_8)));
                    if (change.after() == null) {
                        known.remove(object);
                    } else {
                        known.put(object);
                    }
                });
        try {
            watch.start().orTimeout(FIRST_LIST.toSeconds(), TimeUnit.SECONDS).join();
            watches.add(watch);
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
        watches.forEach(Reflector::close);
    }
}

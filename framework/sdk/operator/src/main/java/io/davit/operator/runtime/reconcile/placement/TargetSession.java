package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.RequestSupervisor;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.WatchFailure;
import io.davit.operator.runtime.leaderelection.LeaderWriteInterceptor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client and its caches for one cluster. It is replaced if the connection, the credentials or the cluster change. */
final class TargetSession implements RequestSupervisor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TargetSession.class);
    private static final int HTTP_TOO_MANY_REQUESTS = 429;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final Location.InTarget location;
    private final boolean staysInOwnNamespace;
    private final KubernetesClient client;
    private final ApiClient probe;
    private final String clusterId;
    private final SlowRequests slowRequests;
    private final InformerFactory informers;
    private final ClusterObjects objects;
    private final MappedNamespaces mappedNamespaces;
    private final List<InformerCache<?>> caches;

    /** Set while a request is slow for an unknown reason. */
    private volatile boolean suspect;

    private volatile boolean clusterReplaced;

    /** @param onSlowRequest must lead to a call of {@link #confirmAlive} */
    static TargetSession open(Target target, TargetRuntime runtime, Runnable onSlowRequest) {
        KubernetesClient client = target.clients().get();
        try {
            return new TargetSession(target.location(), client, runtime, onSlowRequest);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private TargetSession(
            Location.InTarget location, KubernetesClient client, TargetRuntime runtime, Runnable onSlowRequest) {
        this.location = location;
        this.staysInOwnNamespace = runtime.staysInOwnNamespace();
        this.client = client;
        this.probe =
                runtime.home().forCluster(Connections.withoutRetryAfter(client), PROBE_TIMEOUT, RequestSupervisor.NONE);
        this.clusterId = fetchClusterId(probe);
        this.slowRequests = new SlowRequests(probe.platform(), runtime.workers(), () -> {
            suspect = true;
            onSlowRequest.run();
        });
        KubernetesClient leaderOnly =
                ClientVariant.derive(client, "leader", new LeaderWriteInterceptor(runtime.isLeading()));
        ApiClient api = runtime.decorator()
                .apply(
                        location.name(),
                        runtime.home().forCluster(leaderOnly, runtime.home().requestTimeout(), this));
        this.informers = InformerFactory.forTarget(api, location::contains);
        this.objects =
                runtime.factory().create(api, runtime.ownership().in(location, api), informers, location.namespaces());
        this.mappedNamespaces = new MappedNamespaces(objects, runtime);
        this.caches = objects.caches().toList();
        discoverMissingKinds();
    }

    /** An API group whose discovery fails affects only its own watches, and is polled while they fail. */
    private void discoverMissingKinds() {
        try {
            objects.optionalKinds().discoverMissing();
        } catch (KubernetesClientException e) {
            LOG.debug("Discovery failed in the target {}: {}", location.name(), e.getMessage());
        }
    }

    /** The UID of the namespace kube-system is the usual ID of a cluster. */
    private static String fetchClusterId(ApiClient api) {
        return api.read(Kind.of(Namespace.class).path(null, "kube-system"), "application/json", Namespace.class)
                .getMetadata()
                .getUid();
    }

    /**
     * Starts the watches. The future completes when the caches have synced.
     *
     * @param onChange called when a kind appears or disappears
     */
    CompletableFuture<Void> start(Consumer<String> onChange) {
        objects.optionalKinds().startPolling(onChange);
        return informers.startInBackground(servedCaches().toList());
    }

    Placement placement() {
        return new Placement(location.name(), clusterId, location.installation(), location.namespacePrefix());
    }

    Location.InTarget location() {
        return location;
    }

    KubernetesClient client() {
        return client;
    }

    ClusterObjects objects() {
        return objects;
    }

    MappedNamespaces mappedNamespaces() {
        return mappedNamespaces;
    }

    /** Returns a client with a short timeout, for the thread of the connection. */
    ApiClient probe() {
        return probe;
    }

    TargetOwnershipMetadata metadata() {
        return (TargetOwnershipMetadata) objects.metadata();
    }

    /** A watch that fails affects only the methods that need its objects, unless all watches do. */
    Availability availability() {
        return clusterReplaced || servedCaches().anyMatch(InformerCache::isSyncing)
                ? Availability.CONNECTING
                : findFailureOfAllWatches(location.namespaces())
                        .<Availability>map(failure -> new Availability.Unavailable(failure.reason()))
                        .orElseGet(() -> new Availability.Available(this));
    }

    /**
     * Returns one of the failures, if no kind can be watched in any of these namespaces.
     *
     * @param namespaces empty for the whole cluster
     */
    Optional<WatchFailure> findFailureOfAllWatches(Set<String> namespaces) {
        List<WatchFailure> found = new ArrayList<>();
        for (InformerCache<?> cache :
                servedCaches().filter(each -> each.scope().kind().namespaced()).toList()) {
            List<WatchFailure> failures = cache.failures().stream()
                    .filter(each -> each.namespace().isEmpty() || namespaces.contains(each.namespace()))
                    .toList();
            if (failures.size() < (cache.scope().namespaces().isEmpty() ? 1 : namespaces.size())) {
                return Optional.empty();
            }
            found.addAll(failures);
        }
        return found.stream().findFirst();
    }

    List<WatchFailure> failedWatches() {
        return servedCaches().flatMap(cache -> cache.failures().stream()).toList();
    }

    boolean isSuspect() {
        return suspect;
    }

    /** Returns whether a resource should wait, because so many requests hang, and some of them are for its namespaces. */
    boolean isCongestedFor(Key resource) {
        return slowRequests.isCongested(namespacesOf(resource));
    }

    /** Returns the namespaces that can hold objects of a resource, or an empty set for all. */
    Set<String> namespacesOf(Key resource) {
        return staysInOwnNamespace && location.namespaceOf(resource) instanceof String own
                ? Set.of(own)
                : location.namespaces();
    }

    /** Lists the objects that provably belong to a resource. A cache could lack one whose creation has timed out. */
    List<HasMetadata> fetchDependents(HasMetadata resource) {
        Key key = Key.of(resource);
        String query = "?labelSelector=" + URLEncoder.encode(metadata().labelSelectorFor(key), StandardCharsets.UTF_8);
        List<HasMetadata> found = new ArrayList<>();
        for (InformerCache<?> cache : objects.dependents().caches()) {
            Kind<? extends HasMetadata> kind = cache.scope().kind();
            Set<String> namespaces = kind.namespaced() ? namespacesOf(key) : Set.of();
            if (!objects.optionalKinds().isMissing(kind)) {
                (namespaces.isEmpty()
                                ? Stream.of(kind.path(null))
                                : namespaces.stream().sorted().map(kind::path))
                        .forEach(path -> found.addAll(
                                objects.api().list(path + query, kind.type()).items()));
            }
        }
        found.removeIf(
                object -> !location.contains(Key.of(object)) || !metadata().isTrusted(object, resource));
        return found;
    }

    /** Returns the cached objects that a {@code @TargetCluster} method has provably placed here for a resource. */
    Stream<HasMetadata> objectsOf(Step targetMethod, HasMetadata resource) {
        return objects.pruner().dependentsOf(Key.of(resource)).stream()
                .filter(object -> !object.isMarkedForDeletion() && metadata().isTrusted(object, resource))
                .filter(object -> objects.pruner()
                        .planner()
                        .findStep(object)
                        .filter(step -> step.targetMethod().equals(targetMethod.name()))
                        .isPresent())
                .map(HasMetadata.class::cast);
    }

    /** Returns whether another session's object is also this one's, as can happen if two targets share a cluster. */
    boolean holds(TargetSession other, HasMetadata object, HasMetadata resource) {
        Key key = Key.of(object);
        return clusterId.equals(other.clusterId)
                && (staysInOwnNamespace
                        ? namespacesOf(Key.of(resource))
                                .contains(Objects.requireNonNullElse(key.namespace(), key.name()))
                        : location.contains(key));
    }

    /** @throws KubernetesClientException unless the same cluster responds in time */
    void confirmCluster() {
        if (clusterReplaced || !fetchClusterId(probe).equals(clusterId)) {
            clusterReplaced = true;
            throw new KubernetesClientException("its address now leads to another cluster");
        }
        suspect = false;
    }

    /** Like {@link #confirmCluster}, but a cluster that throttles its clients is alive, and its watches are current. */
    void confirmAlive() {
        try {
            confirmCluster();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_TOO_MANY_REQUESTS) {
                throw e;
            }
            suspect = false;
        }
    }

    /** Replacing a cluster ends all its watches, so the caches never look current for another one. */
    @Override
    public void beforeWatch() {
        confirmCluster();
    }

    @Override
    public <T> T await(String path, CompletableFuture<T> response, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        return slowRequests.await(path, response, timeout);
    }

    boolean isCaughtUp() {
        return servedCaches()
                .allMatch(cache -> cache.isCaughtUp() || !cache.failures().isEmpty());
    }

    boolean cachesMatchServer() {
        return informers.cachesMatchServer();
    }

    private Stream<InformerCache<?>> servedCaches() {
        return caches.stream()
                .filter(cache ->
                        !objects.optionalKinds().isMissing(cache.scope().kind()));
    }

    @Override
    public void close() {
        objects.optionalKinds().close();
        slowRequests.abortAll();
        informers.close();
        client.close();
    }
}

package io.davit.registry.bootstrap;

import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Cidr;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.ObjectUpdater;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import io.davit.storage.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the objects that every cluster needs if they are missing. Several servers on one store may run this
 * concurrently.
 */
public final class Bootstrap {

    private static final List<String> SYSTEM_NAMESPACES =
            List.of("kube-system", "kube-public", "kube-node-lease", "default");

    private static final List<PriorityClass> PRIORITY_CLASSES = List.of(
            new PriorityClass(
                    "system-cluster-critical",
                    2_000_000_000,
                    "Used for system critical pods that must run in the cluster, but can be moved to another node if"
                            + " necessary."),
            new PriorityClass(
                    "system-node-critical",
                    2_000_001_000,
                    "Used for system critical pods that must not be moved from their current node."));

    /** The Service CIDR of a new cluster, unless another one is configured. */
    public static final Cidr DEFAULT_SERVICE_RANGE = Cidr.of("10.0.0.0/16");

    private static final Logger LOG = System.getLogger(Bootstrap.class.getName());
    private static final GroupVersionResource SERVICE_CIDRS_RESOURCE =
            new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs");

    private static final GroupVersionResource SERVICES_RESOURCE = new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource IP_ADDRESSES_RESOURCE =
            new GroupVersionResource("networking.k8s.io", "v1", "ipaddresses");

    /** How many attempts to allow while another starting server creates the same object. */
    private static final int MAX_ATTEMPTS = 50;

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final Catalog catalog;
    private final Writer writer;
    private final Clock clock;

    public Bootstrap(Catalog catalog, Writer writer, Clock clock) {
        this.catalog = catalog;
        this.writer = writer;
        this.clock = clock;
    }

    /** @param serviceRange the range of the default ServiceCIDR, unless that exists */
    public void run(Cidr serviceRange) {
        SYSTEM_NAMESPACES.forEach(this::ensureNamespace);
        PRIORITY_CLASSES.forEach(this::ensurePriorityClass);
        ensureServiceCidr(serviceRange);
        warnIfRejected(() -> ensureKubernetesService(
                findStoredServiceCidr().orElse(serviceRange).addressAt(1).toString()));
        ensureBootstrapObjects();
    }

    /** A user's object may be in the way, and only a running server lets them remove it. */
    private static void warnIfRejected(Runnable write) {
        try {
            write.run();
        } catch (ApiException e) {
            if (e.code() >= 500) {
                throw e;
            }
            LOG.log(Level.WARNING, "skipped a bootstrap object until the next start reason={0}", e.message());
        }
    }

    private Optional<Cidr> findStoredServiceCidr() {
        return Optional.ofNullable(catalog.get(SERVICE_CIDRS_RESOURCE, "", "kubernetes"))
                .map(range -> Cidr.lenient(range.tree().at("/spec/cidrs/0").asString("")));
    }

    /** Creates the objects concurrently, because a durable store commits concurrent writes together. */
    private void ensureBootstrapObjects() {
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<? extends Future<?>> created = BootstrapObjects.load().stream()
                    .map(each -> writers.submit(() -> warnIfRejected(() -> ensureBootstrapObject(each))))
                    .toList();
            for (Future<?> each : created) {
                each.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while creating the bootstrap objects", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot create the bootstrap objects: " + e.getCause(), e.getCause());
        }
    }

    private void ensureBootstrapObject(ObjectNode object) {
        GroupVersion groupVersion = GroupVersion.parse(object.path("apiVersion").asString());
        String plural = object.path("kind").asString().toLowerCase(Locale.ROOT) + "s";
        Meta meta = Meta.of(object);
        GroupVersionResource resource = groupVersion.resource(plural);
        boolean created = ensureExists(resource, meta.namespace(), meta.name(), object);
        if (object.has("status") && (created || hasNoStatus(resource, meta.name()))) {
            writeStatus(resource, meta.name(), object.get("status"));
        }
        if (!created && RbacReconciliation.appliesTo(object)) {
            reconcileRbac(ResourceTarget.of(catalog.require(resource), meta.namespace(), meta.name()), object);
        }
    }

    private void reconcileRbac(ResourceTarget target, ObjectNode expected) {
        CachedObject cached = target.servedVersion().storage().cache().get(target.key());
        if (cached == null || Json.same(RbacReconciliation.reconcile(cached.tree(), expected), cached.tree())) {
            return;
        }
        writer.update(
                target,
                existing -> Decoded.withoutErrors(RbacReconciliation.reconcile(existing, expected)),
                Precondition.NONE,
                false,
                WriteOptions.system());
    }

    private void writeStatus(GroupVersionResource resource, String name, JsonNode status) {
        ObjectUpdater updater = existing -> {
            if (hasConditions(existing)) {
                return Decoded.withoutErrors(existing);
            }
            existing.set("status", status.deepCopy());
            for (JsonNode condition : existing.path("status").path("conditions")) {
                ((ObjectNode) condition).put("lastTransitionTime", currentTimestamp());
            }
            return Decoded.withoutErrors(existing);
        };
        writer.update(
                new ResourceTarget(catalog.require(resource), "", name, "status"),
                updater,
                Precondition.NONE,
                false,
                WriteOptions.system());
    }

    /** The server that created the object may have stopped before writing its status. */
    private boolean hasNoStatus(GroupVersionResource resource, String name) {
        CachedObject existing = catalog.get(resource, "", name);
        return existing != null && !hasConditions(existing.tree());
    }

    private static boolean hasConditions(ObjectNode object) {
        return !object.path("status").path("conditions").isEmpty();
    }

    private String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private void ensurePriorityClass(PriorityClass priority) {
        ObjectNode object = newObject("scheduling.k8s.io/v1", "PriorityClass", priority.name())
                .put("value", priority.value())
                .put("description", priority.description())
                .put("preemptionPolicy", "PreemptLowerPriority");
        ensureExists(
                new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses"), "", priority.name(), object);
    }

    /** Creates the default ServiceCIDR and marks it ready, which no controller does. */
    private void ensureServiceCidr(Cidr cidr) {
        ObjectNode range = newObject("networking.k8s.io/v1", "ServiceCIDR", "kubernetes");
        range.putObject("spec").putArray("cidrs").add(cidr.toString());
        if (ensureExists(SERVICE_CIDRS_RESOURCE, "", "kubernetes", range)
                || hasNoStatus(SERVICE_CIDRS_RESOURCE, "kubernetes")) {
            ServedVersion servedVersion = catalog.require(SERVICE_CIDRS_RESOURCE);
            ResourceTarget status = new ResourceTarget(servedVersion, "", "kubernetes", "status");
            writer.update(status, this::withReadyCondition, Precondition.NONE, false, WriteOptions.system());
        }
    }

    private Decoded withReadyCondition(ObjectNode range) {
        if (hasConditions(range)) {
            return Decoded.withoutErrors(range);
        }
        range.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True")
                .put("lastTransitionTime", currentTimestamp())
                .put("reason", "")
                .put("message", "Kubernetes default Service CIDR is ready");
        return Decoded.withoutErrors(range);
    }

    private void ensureKubernetesService(String address) {
        ObjectNode service = newObject("v1", "Service", "kubernetes");
        Meta.of(service).label("component", "apiserver");
        Meta.of(service).label("provider", "kubernetes");
        ObjectNode spec = service.putObject("spec").put("clusterIP", address).put("sessionAffinity", "None");
        spec.putArray("ports")
                .addObject()
                .put("name", "https")
                .put("protocol", "TCP")
                .put("port", 443)
                .put("targetPort", 6443);
        boolean shared = catalog.require(SERVICES_RESOURCE).storage().store().isShared();
        for (int left = shared ? MAX_ATTEMPTS : 0; true; left--) {
            try {
                ensureExists(SERVICES_RESOURCE, "default", "kubernetes", service);
                return;
            } catch (ApiException e) {
                if (e.reason() != Reason.INVALID || left < 0) {
                    throw e;
                }
            }
            if (left > 0) {
                sleepBeforeRetry();
            } else {
                releaseAddress(address);
            }
        }
    }

    /** Waits for another server that has allocated the address and is about to create the Service. */
    private static void sleepBeforeRetry() {
        try {
            Thread.sleep(RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while waiting for another server to create the bootstrap objects", e);
        }
    }

    /**
     * Releases the address if the server that allocated it stopped before creating the Service. An address of another
     * Service is kept.
     */
    private void releaseAddress(String address) {
        StoredResource addresses = catalog.require(IP_ADDRESSES_RESOURCE).storage();
        CachedObject existing = addresses.cache().get(addresses.key("", address));
        if (existing != null && isKubernetesService(existing.tree().path("spec").path("parentRef"))) {
            addresses.store().compareAndSet(existing.key(), existing.revision(), null);
        }
    }

    private static boolean isKubernetesService(JsonNode parent) {
        return parent.path("resource").asString("").equals("services")
                && parent.path("namespace").asString("").equals("default")
                && parent.path("name").asString("").equals("kubernetes");
    }

    private static ObjectNode newObject(String apiVersion, String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private record PriorityClass(String name, int value, String description) {}

    private void ensureNamespace(String name) {
        ensureExists(new GroupVersionResource("", "v1", "namespaces"), "", name, newObject("v1", "Namespace", name));
    }

    /** Creates the object unless it exists. Returns whether it was created. */
    private boolean ensureExists(GroupVersionResource resource, String namespace, String name, ObjectNode object) {
        ServedVersion servedVersion = catalog.require(resource);
        if (servedVersion.storage().cache().get(servedVersion.storage().key(namespace, name)) != null) {
            return false;
        }
        try {
            writer.create(ResourceTarget.of(servedVersion, namespace, name), Body.of(object), WriteOptions.system());
            return true;
        } catch (ApiException e) {
            if (e.reason() != Reason.ALREADY_EXISTS) {
                throw e;
            }
            return false;
        } finally {
            awaitCached(servedVersion.storage(), servedVersion.storage().key(namespace, name));
        }
    }

    /**
     * Waits until the object is in the cache. A busy etcd acknowledges a write before it delivers the watch event, and
     * later steps need the object.
     */
    private static void awaitCached(StoredResource stored, String key) {
        for (int left = MAX_ATTEMPTS; stored.cache().get(key) == null && left > 0; left--) {
            try {
                stored.store().catchUp();
                return;
            } catch (UnavailableException e) {
                // the event may still arrive later
            }
        }
    }
}

package io.davit.apiserver.replicas;

import io.davit.apiserver.published.KubernetesEndpoints;
import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.apiserver.published.ServerManagedObject;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.model.name.Ip;
import io.davit.model.text.Timestamp;
import io.davit.pki.AccountKeys;
import io.davit.registry.Registry;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains this server's identity Lease among the servers that share a store. Each server also deletes expired Leases
 * and updates the endpoints of the {@code kubernetes} Service.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/leases/#api-server-identity">API server identity</a>
 */
public final class ServerLease implements AutoCloseable {

    /** Marks a server that still serves requests, but is about to stop. */
    public static final String STOPPING_ANNOTATION = "davit.io/stopping";

    private static final Logger LOG = LoggerFactory.getLogger(ServerLease.class);

    private static final GroupVersionResource LEASES_RESOURCE =
            new GroupVersionResource("coordination.k8s.io", "v1", "leases");
    private static final String LEASE_NAMESPACE = "kube-system";
    private static final String IDENTITY_LABEL = "apiserver.kubernetes.io/identity";
    private static final String ADDRESS_ANNOTATION = "davit.io/address";
    private static final String SIGNING_KEY_ID_ANNOTATION = "davit.io/account-key";

    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);

    private final Registry registry;
    private final String address;
    private final Map<String, String> additionalAnnotations;
    private final AccountKeys accountKeys;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final String leaseName;
    private final Thread thread = Thread.ofVirtual().name("server-lease").unstarted(this::run);

    /** The observed Leases by key. Expiry is measured on the local clock, from when a renewal was observed. */
    private Map<String, ObservedLease> observedLeases = new HashMap<>();

    private volatile boolean stopping;

    private record ObservedLease(long revision, long observedAtNanos) {}

    /**
     * @param address the advertised address; its IP is empty if there is none
     * @param accountKeys the token signing keys, which the other servers must also have
     */
    ServerLease(
            Registry registry,
            Address address,
            Map<String, String> additionalAnnotations,
            AccountKeys accountKeys,
            Clock clock,
            LongSupplier nanoTime) {
        this.registry = registry;
        this.additionalAnnotations = additionalAnnotations;
        this.accountKeys = accountKeys;
        this.address = address.ip().isEmpty() ? "" : address.ip() + " " + address.port();
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.leaseName = "apiserver-" + UUID.randomUUID().toString().replace("-", "");
    }

    /** Holds the Lease until closed. */
    public static ServerLease acquire(
            Registry registry,
            Address address,
            Map<String, String> additionalAnnotations,
            AccountKeys accountKeys,
            Clock clock) {
        ServerLease lease =
                new ServerLease(registry, address, additionalAnnotations, accountKeys, clock, System::nanoTime);
        lease.tryToRenew();
        lease.thread.start();
        return lease;
    }

    /**
     * Returns the signing key IDs of the servers on the store that are running or have just stopped, one per server.
     */
    static List<String> listSigningKeyIds(Registry registry, Instant now) {
        return listLeases(registry)
                .filter(lease -> isHeld(lease, now))
                .map(lease -> annotation(lease, SIGNING_KEY_ID_ANNOTATION))
                .toList();
    }

    /** Returns the annotations of each server whose Lease has not expired, the most recently renewed first. */
    public static List<Map<String, String>> listAnnotations(Registry registry) {
        return listLeases(registry)
                .sorted(Comparator.comparingLong(CachedObject::revision).reversed())
                .map(lease -> Meta.of(lease.tree()).annotations())
                .toList();
    }

    /** Returns whether this server runs the singleton tasks, which is the case if its Lease sorts first. */
    public boolean isLeader() {
        return listLeases(registry)
                .map(lease -> Meta.of(lease.tree()).name())
                .min(Comparator.naturalOrder())
                .filter(leaseName::equals)
                .isPresent();
    }

    private static boolean isHeld(CachedObject lease, Instant now) {
        String renewed = lease.tree().path("spec").path("renewTime").asString("");
        return !renewed.isEmpty() && Instant.parse(renewed).plus(LEASE_DURATION).isAfter(now);
    }

    private static Stream<CachedObject> listLeases(Registry registry) {
        StoredResource leases = registry.catalog().require(LEASES_RESOURCE).storage();
        return leases.cache().list(leases.keyPrefix(LEASE_NAMESPACE)).objects().stream()
                .filter(lease -> lease.labels().containsKey(IDENTITY_LABEL));
    }

    private static String annotation(CachedObject lease, String name) {
        return lease.tree().path("metadata").path("annotations").path(name).asString("");
    }

    /** Adds {@link #STOPPING_ANNOTATION} to the Lease. */
    public void markStopping() {
        stopping = true;
        tryToRenew();
    }

    /** Deletes the Lease, so that the other servers notice the shutdown immediately. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(RENEW_INTERVAL.toMillis());
            identityLease().delete();
            publishEndpoints();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ApiException | StoreException e) {
            LOG.info(
                    "failed to delete this server's Lease, leaving it to expire name={} reason={}",
                    leaseName,
                    e.getMessage());
        }
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(RENEW_INTERVAL);
                tryToRenew();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryToRenew() {
        try {
            renew();
        } catch (RuntimeException e) { // the next renewal may succeed, whatever the failure
            LOG.warn("failed to renew this server's Lease name={} reason={}", leaseName, e.getMessage());
        }
    }

    /** Renews this server's Lease and deletes expired ones. */
    synchronized void renew() {
        identityLease().createOrUpdate(this::withRenewTime);
        Map<String, ObservedLease> unexpired = new HashMap<>();
        listLeases(registry).forEach(lease -> {
            ObservedLease before = observedLeases.get(lease.key());
            ObservedLease state = before != null && before.revision == lease.revision()
                    ? before
                    : new ObservedLease(lease.revision(), nanoTime.getAsLong());
            if (nanoTime.getAsLong() - state.observedAtNanos < LEASE_DURATION.toNanos()) {
                unexpired.put(lease.key(), state);
            } else {
                // a Lease that was renewed concurrently is kept
                registry.catalog()
                        .require(LEASES_RESOURCE)
                        .storage()
                        .store()
                        .compareAndSet(lease.key(), lease.revision(), null);
            }
        });
        observedLeases = unexpired;
        publishEndpoints();
    }

    private void publishEndpoints() {
        KubernetesEndpoints.publish(
                registry,
                listLeases(registry)
                        .map(lease -> annotation(lease, ADDRESS_ANNOTATION))
                        .distinct()
                        .sorted()
                        .flatMap(text -> parseAddress(text).stream())
                        .toList());
    }

    /** Parses an address from a Lease; empty if it is malformed. */
    private static Optional<Address> parseAddress(String text) {
        String[] parts = text.split(" ", 2);
        try {
            Ip ip = Ip.lenient(parts[0]);
            int port = Integer.parseInt(parts[parts.length - 1]);
            return ip != null && port > 0 && port < 65536
                    ? Optional.of(new Address(ip.toInetAddress().getHostAddress(), port))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private ObjectNode withRenewTime(ObjectNode lease) {
        Meta meta = Meta.of(lease);
        meta.label(IDENTITY_LABEL, "kube-apiserver");
        ObjectNode annotations = meta.node().withObjectProperty("annotations");
        additionalAnnotations.forEach(annotations::put);
        annotations.put(SIGNING_KEY_ID_ANNOTATION, accountKeys.fingerprint());
        if (!address.isEmpty()) {
            annotations.put(ADDRESS_ANNOTATION, address);
        }
        if (stopping) {
            annotations.put(STOPPING_ANNOTATION, "true");
        }
        lease.withObjectProperty("spec")
                .put("holderIdentity", leaseName)
                .put("leaseDurationSeconds", LEASE_DURATION.toSeconds())
                .put("renewTime", Timestamp.micros(clock.instant()));
        return lease;
    }

    private ServerManagedObject identityLease() {
        return new ServerManagedObject(registry, LEASES_RESOURCE, LEASE_NAMESPACE, leaseName);
    }
}

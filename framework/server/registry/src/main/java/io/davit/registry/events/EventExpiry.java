package io.davit.registry.events;

import io.davit.model.GroupVersionResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Deletes Events when their TTL, measured from the last write, expires.
 *
 * <p>Events that predate the first start with a TTL are treated as written at that start.
 *
 * @see <a href="https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/">kube-apiserver,
 *     {@code --event-ttl}</a>
 */
public final class EventExpiry implements AutoCloseable {

    public static final Duration DEFAULT_TTL = Duration.ofHours(1);

    private static final Logger LOG = System.getLogger(EventExpiry.class.getName());
    private static final GroupVersionResource EVENTS_RESOURCE = new GroupVersionResource("", "v1", "events");
    private static final Duration MAX_SWEEP_INTERVAL = Duration.ofMinutes(1);

    /** Delays the first sweep, to keep it out of startup. */
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);

    private final StoredResource eventStorage;
    private final Duration ttl;
    private final Clock clock;
    private final ExpiryActivation activation;
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("event-expiry").daemon().factory());

    /** The Events seen in the previous sweep, by key. Used by one sweep at a time. */
    private Map<String, ObservedEvent> observedByKey = new HashMap<>();

    private boolean hasSwept;

    /** A revision of an Event, and the latest time at which it can have been written. */
    private record ObservedEvent(long revision, Instant writeTime) {}

    private EventExpiry(Store store, Catalog catalog, Duration ttl, Clock clock) {
        ServedVersion servedVersion = catalog.require(EVENTS_RESOURCE);
        this.eventStorage = servedVersion.storage();
        this.ttl = ttl;
        this.clock = clock;
        this.activation = ExpiryActivation.loadOrCreate(store, clock.instant());
    }

    /**
     * @param ttl the TTL after an Event's last write; zero disables expiry
     */
    public static EventExpiry start(Store store, Catalog catalog, Duration ttl, Clock clock) {
        EventExpiry expiry = new EventExpiry(store, catalog, ttl, clock);
        if (!ttl.isZero()) {
            long intervalMillis = Math.clamp(ttl.toMillis() / 10, 1, MAX_SWEEP_INTERVAL.toMillis());
            expiry.executor.scheduleWithFixedDelay(
                    expiry::tryToSweep,
                    Math.min(intervalMillis, INITIAL_DELAY.toMillis()),
                    intervalMillis,
                    TimeUnit.MILLISECONDS);
        }
        return expiry;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void tryToSweep() {
        try {
            sweep();
        } catch (StoreException e) {
            LOG.log(Level.WARNING, "failed to delete expired Events, will retry: " + e.getMessage());
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "failed to delete expired Events, will retry", e);
        }
    }

    synchronized void sweep() {
        Instant now = clock.instant();
        Map<String, ObservedEvent> existing = new HashMap<>();
        for (CachedObject event :
                eventStorage.cache().list(eventStorage.prefix()).objects()) {
            ObservedEvent before = observedByKey.get(event.key());
            ObservedEvent state = before != null && before.revision == event.revision()
                    ? before
                    : new ObservedEvent(event.revision(), hasSwept ? now : estimateWriteTime(event, now));
            if (state.writeTime.plus(ttl).isAfter(now)) {
                existing.put(event.key(), state);
            } else {
                // an Event that was updated concurrently is kept
                eventStorage.store().compareAndSet(event.key(), event.revision(), null);
            }
        }
        observedByKey = existing;
        hasSwept = true;
    }

    /** Estimates the write time of an Event that predates this process from its timestamps. */
    private Instant estimateWriteTime(CachedObject event, Instant now) {
        return event.revision() <= activation.revision()
                ? activation.time()
                : EventTimes.lastTimestamp(event.tree(), now);
    }
}

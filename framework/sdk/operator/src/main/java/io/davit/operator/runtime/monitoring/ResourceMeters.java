package io.davit.operator.runtime.monitoring;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.monitoring.ResourceHealth.NotReady;
import io.davit.operator.runtime.monitoring.ResourceHealth.State;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts a controller's resources by state and reason, and names those that have been not ready for longest. A standby
 * reports none, because it does not learn when they recover.
 */
public final class ResourceMeters implements AutoCloseable {

    /** Reasons come from the author's code, which could make them up from user input. */
    private static final int MAX_SERIES = 50;

    /** A crashing container without a probe is ready for a moment after each restart, which must not reset the age. */
    private static final Duration MIN_RECOVERY = Duration.ofSeconds(30);

    private record Series(State state, String reason) {}

    private record Recovery(Outage outage, Instant confirmedAt) {}

    private final String controller;
    private final OperatorClock clock;
    private final BooleanSupplier active;
    private final Gauges gauges;
    private final OldestResources oldest;
    private final PeriodicRefresh refresh;
    private final Map<Series, AtomicInteger> counts = new HashMap<>();
    private final Map<Key, AtomicInteger> countByResource = new HashMap<>();
    private final Map<Key, Outage> outages = new HashMap<>();
    private final Map<Key, Recovery> recoveries = new HashMap<>();
    private boolean closed;

    /** @param active whether this replica reconciles */
    public ResourceMeters(
            String controller, String kind, Telemetry telemetry, OperatorClock clock, BooleanSupplier active) {
        this.controller = controller;
        this.clock = clock;
        this.active = active;
        this.gauges = new Gauges(telemetry);
        this.oldest = new OldestResources(controller, kind, telemetry, clock);
        this.refresh = new PeriodicRefresh(clock, this::publishOldest);
    }

    /**
     * Records the result of a reconciliation by an annotated operator.
     *
     * @param paused whether its owner has paused the resource, which then needs no attention
     */
    public void record(HasMetadata resource, List<Problem> problems, boolean paused) {
        record(Key.of(resource), ResourceHealth.ofProblems(resource, problems, paused));
    }

    synchronized void record(Key resource, ResourceHealth health) {
        if (closed) {
            return;
        }
        Series series = new Series(health.state(), health.reason());
        if (counts.size() >= MAX_SERIES && !counts.containsKey(series) && health.notReady() != null) {
            series = new Series(series.state(), "Other");
        }
        AtomicInteger count = counts.computeIfAbsent(series, this::register);
        count.incrementAndGet();
        decrement(countByResource.put(resource, count));
        if (health.notReady() instanceof NotReady notReady) {
            Outage previous = recoveries.remove(resource) instanceof Recovery recovery
                            && clock.now().isBefore(recovery.confirmedAt())
                    ? recovery.outage()
                    : outages.get(resource);
            outages.put(resource, Outage.of(health.state(), health.reason(), notReady, previous, clock.now()));
            refresh.request();
        } else {
            Optional.ofNullable(outages.remove(resource))
                    .flatMap(Outage::interrupted)
                    .ifPresent(outage -> recoveries.put(
                            resource, new Recovery(outage, clock.now().plus(MIN_RECOVERY))));
        }
    }

    public synchronized void forget(Key resource) {
        decrement(countByResource.remove(resource));
        outages.remove(resource);
        recoveries.remove(resource);
    }

    @Override
    public synchronized void close() {
        closed = true;
        outages.clear();
        refresh.close();
        oldest.publish(Map.of(), clock.now());
        gauges.close();
    }

    /** Runs periodically, because adding and removing meters is too slow for each reconciliation. */
    private boolean publishOldest() {
        boolean reconciles = active.getAsBoolean();
        synchronized (this) {
            oldest.publish(reconciles ? outages : Map.of(), clock.now());
            recoveries.values().removeIf(recovery -> !clock.now().isBefore(recovery.confirmedAt()));
            return !outages.isEmpty() || !recoveries.isEmpty();
        }
    }

    private AtomicInteger register(Series series) {
        AtomicInteger count = new AtomicInteger();
        gauges.register(
                "davit.operator.resources",
                "The number of resources by state (ready, reconciling, stalled or unknown) and reason",
                Tags.of("controller", controller, "state", series.state().label(), "reason", series.reason()),
                count,
                each -> active.getAsBoolean() ? each.get() : 0);
        return count;
    }

    private static void decrement(@Nullable AtomicInteger count) {
        if (count != null) {
            count.decrementAndGet();
        }
    }
}

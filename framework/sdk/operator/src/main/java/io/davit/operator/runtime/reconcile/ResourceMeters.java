package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.status.Problem;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts an operator's resources by the result of their last reconciliation, whatever their status shows. */
final class ResourceMeters implements AutoCloseable {
    /** Reasons come from the author's code, which could make them up from user input. */
    private static final int MAX_SERIES = 50;

    private record Series(String state, String reason) {}

    private static final Series READY = new Series("ready", "Reconciled");

    private final String operatorName;
    private final Gauges gauges;
    private final Map<Series, AtomicInteger> counts = new HashMap<>();
    private final Map<Key, AtomicInteger> countByResource = new HashMap<>();
    private boolean closed;

    ResourceMeters(String operatorName, Telemetry telemetry) {
        this.operatorName = operatorName;
        this.gauges = new Gauges(telemetry);
    }

    synchronized void record(Key resource, List<Problem> problems) {
        if (closed) {
            return;
        }
        Series series = seriesOf(problems);
        if (counts.size() >= MAX_SERIES && !counts.containsKey(series) && !series.equals(READY)) {
            series = new Series(series.state(), "Other");
        }
        AtomicInteger count = counts.computeIfAbsent(series, this::register);
        count.incrementAndGet();
        decrement(countByResource.put(resource, count));
    }

    synchronized void forget(Key resource) {
        decrement(countByResource.remove(resource));
    }

    @Override
    public synchronized void close() {
        closed = true;
        gauges.close();
    }

    private static Series seriesOf(List<Problem> problems) {
        return problems.stream()
                .filter(problem -> problem.severity() == Problem.Severity.STALLED)
                .findFirst()
                .map(problem -> new Series("stalled", problem.reason()))
                .orElseGet(() -> problems.isEmpty()
                        ? READY
                        : new Series("reconciling", problems.getFirst().reason()));
    }

    private AtomicInteger register(Series series) {
        AtomicInteger count = new AtomicInteger();
        gauges.register(
                "davit.operator.resources",
                "The number of resources by state (ready, reconciling or stalled) and reason, as of their last reconcile",
                Tags.of("controller", operatorName, "state", series.state(), "reason", series.reason()),
                count,
                AtomicInteger::get);
        return count;
    }

    private static void decrement(@Nullable AtomicInteger count) {
        if (count != null) {
            count.decrementAndGet();
        }
    }
}

package io.davit.operator.runtime.monitoring;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** The gauges of an operator's paced rollouts. */
public final class RolloutMeters implements AutoCloseable {

    private record Counts(long pending, long updating, long failed) {}

    private static final int MAX_SERIES = 20;

    private final Gauges gauges;
    private final MultiGauge failures;
    private final BooleanSupplier leading;
    private volatile Counts counts = new Counts(0, 0, 0);
    private volatile boolean halted;

    /** @param leading whether this replica reconciles, because what a former leader knows is out of date */
    public RolloutMeters(String operatorName, String kind, Telemetry telemetry, BooleanSupplier leading) {
        Tags controller = Tags.of("controller", operatorName);
        this.leading = leading;
        this.gauges = new Gauges(telemetry);
        this.failures = MultiGauge.builder("davit.operator.rollout.halted.by")
                .description("1 for a resource that has halted a paced rollout, for up to 20")
                .tags(telemetry.tags().and(controller).and("kind", kind))
                .register(telemetry.meters());
        Map<String, ToLongFunction<Counts>> countsByState =
                Map.of("pending", Counts::pending, "updating", Counts::updating, "failed", Counts::failed);
        countsByState.forEach((state, count) -> gauges.register(
                "davit.operator.rollout.resources",
                "The number of resources in a paced rollout, by state (pending, updating or failed)",
                controller.and("state", state),
                this,
                self -> leading.getAsBoolean() ? count.applyAsLong(self.counts) : 0));
        gauges.register(
                "davit.operator.rollout.halted",
                "Whether a paced rollout has halted, because a resource is not ready after its update",
                controller,
                this,
                self -> leading.getAsBoolean() && self.halted ? 1 : 0);
    }

    /** @param failed the most important first; each namespace has one series, so that no tenant hides the others */
    public void publish(int pending, int updating, int failedCount, List<Key> failed) {
        counts = new Counts(pending, updating, failedCount);
        halted = !failed.isEmpty();
        Map<String, String> namesByNamespace = new LinkedHashMap<>();
        failed.forEach(key -> namesByNamespace.putIfAbsent(Objects.toString(key.namespace(), ""), key.name()));
        failures.register(namesByNamespace.entrySet().stream()
                .limit(MAX_SERIES)
                .<MultiGauge.Row<?>>map(each -> MultiGauge.Row.of(
                        Tags.of("resource_namespace", each.getKey(), "resource_name", each.getValue()),
                        () -> leading.getAsBoolean() ? 1 : 0))
                .toList());
    }

    @Override
    public void close() {
        gauges.close();
        failures.register(List.of());
    }
}

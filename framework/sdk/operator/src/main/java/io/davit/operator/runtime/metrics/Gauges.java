package io.davit.operator.runtime.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Gauges that are unregistered on close, so that a reconnected cluster can register its own. */
public final class Gauges implements AutoCloseable {

    private final MeterRegistry registry;
    private final Tags tags;
    private final List<Gauge> gauges = new ArrayList<>();

    public Gauges(Telemetry telemetry) {
        this.registry = telemetry.meters();
        this.tags = telemetry.tags();
    }

    /**
     * @param tag the name of the tag that distinguishes gauges of the same name
     */
    public <T> void register(
            String name, String description, String tag, String value, T source, ToDoubleFunction<T> valueFunction) {
        this.register(name, description, Tags.of(tag, value), source, valueFunction);
    }

    public <T> void register(String name, String description, Tags own, T source, ToDoubleFunction<T> valueFunction) {
        gauges.add(Gauge.builder(name, source, valueFunction)
                .description(description)
                .tags(tags.and(own))
                .register(registry));
    }

    @Override
    public void close() {
        gauges.forEach(registry::remove);
    }
}

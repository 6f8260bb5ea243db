package io.davit.registry.metrics;

import java.util.concurrent.atomic.LongAdder;

/** A value that can increase and decrease. */
public final class Gauge extends Metric<LongAdder> {

    Gauge(String name, String help, String... labels) {
        super(name, help, labels);
    }

    @Override
    LongAdder newSeries() {
        return new LongAdder();
    }
}

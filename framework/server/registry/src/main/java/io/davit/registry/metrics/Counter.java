package io.davit.registry.metrics;

import java.util.concurrent.atomic.LongAdder;

/** A monotonically increasing counter. */
public final class Counter extends Metric<LongAdder> {

    Counter(String name, String help, String... labels) {
        super(name, help, labels);
    }

    /** Returns the sum over all label values. */
    public long total() {
        return series().values().stream().mapToLong(LongAdder::sum).sum();
    }

    @Override
    LongAdder newSeries() {
        return new LongAdder();
    }
}

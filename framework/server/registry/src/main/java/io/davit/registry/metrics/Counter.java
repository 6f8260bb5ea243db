package io.davit.registry.metrics;

import java.util.concurrent.atomic.LongAdder;

/** Only grows. */
public final class Counter extends Metric<LongAdder> {

    Counter(String name, String help, String... labels) {
        super(name, help, labels);
    }

    /** All that was counted, whatever the labels. */
    public long total() {
        return cells().values().stream().mapToLong(LongAdder::sum).sum();
    }

    @Override
    LongAdder empty() {
        return new LongAdder();
    }
}

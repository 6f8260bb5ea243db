package io.davit.registry.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** The bucket counts and sum of one histogram series. */
public final class Distribution {

    private final long[] bounds;
    private final AtomicLongArray counts;
    private final LongAdder sum = new LongAdder();

    /**
     * @param bounds the inclusive upper bound of each bucket; a final bucket holds larger values
     */
    Distribution(long[] bounds) {
        this.bounds = bounds;
        this.counts = new AtomicLongArray(bounds.length + 1);
    }

    public void observe(long value) {
        int bucket = 0;
        while (bucket < bounds.length && value > bounds[bucket]) {
            bucket++;
        }
        counts.getAndIncrement(bucket);
        sum.add(value);
    }

    /** Returns the non-cumulative count of each bucket. */
    public long[] counts() {
        long[] copy = new long[counts.length()];
        for (int i = 0; i < copy.length; i++) {
            copy[i] = counts.get(i);
        }
        return copy;
    }

    public long sum() {
        return sum.sum();
    }
}

package io.davit.operator.runtime.workqueue;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Per-key exponential backoff. */
public final class Backoff<K> {

    private final Duration initial;
    private final Duration max;
    private final double multiplier;
    private final Map<K, Integer> attempts = new ConcurrentHashMap<>();

    public Backoff(Duration initial, Duration max, double multiplier) {
        this.initial = initial;
        this.max = max;
        this.multiplier = multiplier;
    }

    /** Returns the delay before the next attempt. */
    public Duration next(K resource) {
        return delay(attempts.merge(resource, 1, Integer::sum) - 1);
    }

    /** Returns the delay after a failure that follows this many others. */
    public Duration delay(int failed) {
        double delayMillis = initial.toMillis() * Math.pow(multiplier, Math.min(failed, 100));
        return Duration.ofMillis((long) Math.min(delayMillis, (double) max.toMillis()));
    }

    public void reset(K resource) {
        attempts.remove(resource);
    }
}

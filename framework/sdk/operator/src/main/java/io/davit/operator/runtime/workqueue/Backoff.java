package io.davit.operator.runtime.workqueue;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Per-key exponential backoff. */
public final class Backoff<K> {

    private final Duration initialDelay;
    private final Duration maxDelay;
    private final double multiplier;
    private final Map<K, Integer> failureCountByKey = new ConcurrentHashMap<>();

    public Backoff(Duration initialDelay, Duration maxDelay, double multiplier) {
        this.initialDelay = initialDelay;
        this.maxDelay = maxDelay;
        this.multiplier = multiplier;
    }

    /** Returns the delay before the next attempt. */
    public Duration nextDelay(K key) {
        return delayAfter(failureCountByKey.merge(key, 1, Integer::sum) - 1);
    }

    /** Returns the delay after a failure that follows this many others. */
    public Duration delayAfter(int previousFailureCount) {
        double delayMillis = initialDelay.toMillis() * Math.pow(multiplier, Math.min(previousFailureCount, 100));
        return Duration.ofMillis((long) Math.min(delayMillis, (double) maxDelay.toMillis()));
    }

    public void reset(K key) {
        failureCountByKey.remove(key);
    }
}

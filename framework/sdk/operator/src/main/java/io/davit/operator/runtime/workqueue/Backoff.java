package io.davit.operator.runtime.workqueue;

import io.davit.model.internal.ExponentialBackoff;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Per-key exponential backoff. */
public final class Backoff<K> {

    private final ExponentialBackoff delays;
    private final Map<K, Integer> failureCountByKey = new ConcurrentHashMap<>();

    public Backoff(Duration initialDelay, Duration maxDelay, double multiplier) {
        this.delays = new ExponentialBackoff(initialDelay, maxDelay, multiplier);
    }

    /** Returns the delay before the next attempt. */
    public Duration nextDelay(K key) {
        return delayAfter(failureCountByKey.merge(key, 1, Integer::sum) - 1);
    }

    /** Returns the delay after a failure that follows this many others. */
    public Duration delayAfter(int previousFailureCount) {
        return delays.delayAfter(previousFailureCount);
    }

    public void reset(K key) {
        failureCountByKey.remove(key);
    }
}

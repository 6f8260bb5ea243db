package io.davit.operator.runtime.workqueue;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Throttles keys that are enqueued more than twenty times per second, which indicates a hot loop. */
public final class HotLoopLimiter<K> {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MOST = 20;
    private static final int REMEMBERED = 1_000;

    private final Map<K, Window> windows = new LinkedHashMap<>(16, 0.75f, true) {

        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, Window> eldest) {
            return size() > REMEMBERED;
        }
    };

    private record Window(Instant start, int count) {}

    /** Resets the key after its object is deleted. */
    public synchronized void forget(K key) {
        windows.remove(key);
    }

    /** Counts a run of the key. If that exceeds the limit, returns the time at which it may run. */
    public synchronized Optional<Instant> tooFast(K key, Instant now) {
        Window window = windows.get(key);
        if (window == null || !now.isBefore(window.start().plus(SECOND))) {
            windows.put(key, new Window(now, 1));
            return Optional.empty();
        }
        if (window.count() >= MOST) {
            return Optional.of(window.start().plus(SECOND));
        }
        windows.put(key, new Window(window.start(), window.count() + 1));
        return Optional.empty();
    }
}

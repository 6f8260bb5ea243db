package io.davit.operator.runtime.workqueue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A set of FIFO queues that are served round-robin, so that a long one does not starve a short one. */
final class FairQueue<T> {

    private final SequencedMap<String, SequencedMap<Object, T>> lines = new LinkedHashMap<>();
    private int size;

    void add(String line, Object key, T waiting) {
        lines.computeIfAbsent(line, any -> new LinkedHashMap<>()).put(key, waiting);
        size++;
    }

    /** Removes an item from its queue, and returns null if it is not queued. */
    @Nullable
    T remove(String line, Object key) {
        SequencedMap<Object, T> waiting = lines.getOrDefault(line, new LinkedHashMap<>());
        T removed = waiting.remove(key);
        if (removed != null) {
            size--;
            if (waiting.isEmpty()) {
                lines.remove(line);
            }
        }
        return removed;
    }

    /** Removes and returns the head of the next queue. */
    T next() {
        Map.Entry<String, SequencedMap<Object, T>> line = lines.pollFirstEntry();
        T next = line.getValue().pollFirstEntry().getValue();
        size--;
        if (!line.getValue().isEmpty()) {
            lines.putLast(line.getKey(), line.getValue());
        }
        return next;
    }

    int size() {
        return size;
    }

    void clear() {
        lines.clear();
        size = 0;
    }
}

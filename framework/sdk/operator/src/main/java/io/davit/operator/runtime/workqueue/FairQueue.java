package io.davit.operator.runtime.workqueue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A set of FIFO queues that are served round-robin, so that a long one does not starve a short one. */
final class FairQueue<T> {

    private final SequencedMap<String, SequencedMap<Object, T>> queues = new LinkedHashMap<>();
    private int size;

    void add(String queue, Object key, T waiting) {
        queues.computeIfAbsent(queue, any -> new LinkedHashMap<>()).put(key, waiting);
        size++;
    }

    /** Removes an item from its queue, and returns null if it is not queued. */
    @Nullable
    T remove(String queue, Object key) {
        SequencedMap<Object, T> waiting = queues.getOrDefault(queue, new LinkedHashMap<>());
        T removed = waiting.remove(key);
        if (removed != null) {
            size--;
            if (waiting.isEmpty()) {
                queues.remove(queue);
            }
        }
        return removed;
    }

    /** Removes and returns the head of the next queue. */
    T next() {
        Map.Entry<String, SequencedMap<Object, T>> queue = queues.pollFirstEntry();
        T next = queue.getValue().pollFirstEntry().getValue();
        size--;
        if (!queue.getValue().isEmpty()) {
            queues.putLast(queue.getKey(), queue.getValue());
        }
        return next;
    }

    int size() {
        return size;
    }

    void clear() {
        queues.clear();
        size = 0;
    }
}

package io.davit.operator.runtime.workqueue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A set of FIFO queues that are served round-robin, so that a long one does not starve a short one. */
final class FairQueue<T> {

    private final SequencedMap<String, SequencedMap<Object, T>> queuesByName = new LinkedHashMap<>();
    private int size;

    void add(String queue, Object key, T item) {
        queuesByName.computeIfAbsent(queue, any -> new LinkedHashMap<>()).put(key, item);
        size++;
    }

    /** Removes an item from its queue, and returns null if it is not queued. */
    @Nullable
    T remove(String queue, Object key) {
        SequencedMap<Object, T> items = queuesByName.getOrDefault(queue, new LinkedHashMap<>());
        T removed = items.remove(key);
        if (removed != null) {
            size--;
            if (items.isEmpty()) {
                queuesByName.remove(queue);
            }
        }
        return removed;
    }

    /** Removes and returns the head of the next queue. */
    T pollNext() {
        Map.Entry<String, SequencedMap<Object, T>> queue = queuesByName.pollFirstEntry();
        T next = queue.getValue().pollFirstEntry().getValue();
        size--;
        if (!queue.getValue().isEmpty()) {
            queuesByName.putLast(queue.getKey(), queue.getValue());
        }
        return next;
    }

    int size() {
        return size;
    }

    void clear() {
        queuesByName.clear();
        size = 0;
    }
}

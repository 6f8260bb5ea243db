package io.davit.operator.runtime.workqueue;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Serves controllers in turn, and the namespaces of each controller in turn, so that a long queue starves no other. */
final class FairQueue<T> {

    /** @param namespace empty for cluster-scoped resources */
    record Flow(String controller, String namespace) {}

    private final Map<Flow, SequencedMap<Object, T>> itemsByFlow = new HashMap<>();
    private final SequencedMap<String, SequencedSet<Flow>> flowsByController = new LinkedHashMap<>();
    private int size;

    void add(Flow flow, Object key, T item) {
        itemsByFlow.computeIfAbsent(flow, any -> new LinkedHashMap<>()).put(key, item);
        flowsByController
                .computeIfAbsent(flow.controller(), any -> new LinkedHashSet<>())
                .add(flow);
        size++;
    }

    /** Removes an item, and returns null if it is not queued. */
    @Nullable
    T remove(Flow flow, Object key) {
        SequencedMap<Object, T> items = itemsByFlow.get(flow);
        if (items == null || !items.containsKey(key)) {
            return null;
        }
        if (items.size() == 1) {
            itemsByFlow.remove(flow);
            flowsByController.computeIfPresent(flow.controller(), (any, flows) -> {
                flows.remove(flow);
                return flows.isEmpty() ? null : flows;
            });
        }
        size--;
        return items.remove(key);
    }

    /** Removes and returns the oldest item of the next flow. */
    T pollNext() {
        SequencedSet<Flow> flows = flowsByController.firstEntry().getValue();
        Flow flow = flows.getFirst();
        flows.addLast(flow);
        flowsByController.putLast(flow.controller(), flows);
        Object key = Objects.requireNonNull(itemsByFlow.get(flow)).firstEntry().getKey();
        return Objects.requireNonNull(remove(flow, key));
    }

    int size() {
        return size;
    }

    void clear() {
        itemsByFlow.clear();
        flowsByController.clear();
        size = 0;
    }
}

package io.davit.hpa.scale;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tracks which HPAs select which pods, to detect overlapping selectors. */
public final class SelectorTracker {

    private final Map<Key, LabelSelector> selectorsByHpa = new HashMap<>();
    private final Map<String, Set<Key>> hpasBySelectorKey = new HashMap<>();

    /** Records an HPA's selector. */
    public synchronized void put(Key autoscaler, LabelSelector selector) {
        if (!selector.equals(selectorsByHpa.get(autoscaler))) {
            remove(autoscaler);
            selectorsByHpa.put(autoscaler, selector);
            hpasBySelectorKey
                    .computeIfAbsent(indexKey(autoscaler, selector), any -> new HashSet<>())
                    .add(autoscaler);
        }
    }

    public synchronized void remove(Key autoscaler) {
        LabelSelector before = selectorsByHpa.remove(autoscaler);
        if (before != null) {
            hpasBySelectorKey.computeIfPresent(indexKey(autoscaler, before), (any, keys) -> {
                keys.remove(autoscaler);
                return keys.isEmpty() ? null : keys;
            });
        }
    }

    private static String indexKey(Key autoscaler, LabelSelector selector) {
        return SelectorKeys.ofSelector(String.valueOf(autoscaler.namespace()), selector.getMatchLabels());
    }

    /** Returns the HPAs that select any of these pods, as {@code namespace/name}. */
    public synchronized List<String> findAutoscalers(List<Pod> pods) {
        Set<String> found = new TreeSet<>();
        for (Pod pod : pods) {
            SelectorKeys.ofObject(pod).stream()
                    .flatMap(key -> hpasBySelectorKey.getOrDefault(key, Set.of()).stream())
                    .filter(autoscaler -> LabelSelectors.matches(
                            selectorsByHpa.get(autoscaler), pod.getMetadata().getLabels()))
                    .forEach(autoscaler -> found.add(autoscaler.toString()));
        }
        return List.copyOf(found);
    }
}

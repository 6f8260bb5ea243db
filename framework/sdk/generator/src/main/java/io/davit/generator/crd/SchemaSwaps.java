package io.davit.generator.crd;

import io.fabric8.crd.generator.annotation.SchemaSwap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The fields whose type in the schema is replaced by {@link SchemaSwap}, which recursive types require.
 *
 * @param activeSwaps the swaps of the enclosing classes, each with the remaining depth before it applies
 */
record SchemaSwaps(Map<Field, Swap> activeSwaps) {

    record Field(Class<?> type, String name) {}

    record Swap(Class<?> target, int depth) {}

    static final SchemaSwaps NONE = new SchemaSwaps(Map.of());

    /** Returns these swaps plus those that a class declares for its content. */
    SchemaSwaps withSwapsOf(Class<?> type) {
        Map<Field, Swap> all = new HashMap<>(activeSwaps);
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            for (SchemaSwap each : at.getAnnotationsByType(SchemaSwap.class)) {
                all.putIfAbsent(
                        new Field(each.originalType(), each.fieldName()), new Swap(each.targetType(), each.depth()));
            }
        }
        return all.size() == activeSwaps.size() ? this : new SchemaSwaps(Map.copyOf(all));
    }

    Optional<Swap> find(Class<?> type, String name) {
        return Optional.ofNullable(activeSwaps.get(new Field(type, name)));
    }

    /** Returns the swaps after descending through the field once more. */
    SchemaSwaps decrementDepth(Class<?> type, String name) {
        Map<Field, Swap> next = new HashMap<>(activeSwaps);
        next.computeIfPresent(new Field(type, name), (field, swap) -> new Swap(swap.target(), swap.depth() - 1));
        return new SchemaSwaps(Map.copyOf(next));
    }
}

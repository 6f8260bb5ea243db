package io.davit.generator.crd;

import io.fabric8.crd.generator.annotation.SchemaSwap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Which fields have another type in the schema than in the class, by {@link SchemaSwap}. Types that contain themselves need it.
 *
 * @param open the swaps of the classes around, with how often the field is still to be followed before it is swapped
 */
record Swaps(Map<Field, Swap> open) {

    record Field(Class<?> type, String name) {}

    record Swap(Class<?> target, int depth) {}

    static final Swaps NONE = new Swaps(Map.of());

    /** With those that a class adds for what is inside it. */
    Swaps within(Class<?> type) {
        Map<Field, Swap> all = new HashMap<>(open);
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            for (SchemaSwap each : at.getAnnotationsByType(SchemaSwap.class)) {
                all.putIfAbsent(
                        new Field(each.originalType(), each.fieldName()), new Swap(each.targetType(), each.depth()));
            }
        }
        return all.size() == open.size() ? this : new Swaps(Map.copyOf(all));
    }

    Optional<Swap> at(Class<?> type, String name) {
        return Optional.ofNullable(open.get(new Field(type, name)));
    }

    /** After one more step through the field. */
    Swaps after(Class<?> type, String name) {
        Map<Field, Swap> next = new HashMap<>(open);
        next.computeIfPresent(new Field(type, name), (field, swap) -> new Swap(swap.target(), swap.depth() - 1));
        return new Swaps(Map.copyOf(next));
    }
}

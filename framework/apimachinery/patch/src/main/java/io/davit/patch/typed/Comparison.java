package io.davit.patch.typed;

import io.davit.model.error.ApiException;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.PathElement;
import io.davit.patch.fields.Values;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The differences between two states of an object, as sets of paths. Maps are compared by field and keyed lists by
 * element; scalars, atomic maps and other lists are compared as single values. Values without a schema are compared as
 * untyped maps.
 */
public record Comparison(FieldSet added, FieldSet modified, FieldSet removed) {

    public static Comparison of(ObjectNode before, ObjectNode after, Schema schema) {
        return of(before, after, Type.builtIn(schema));
    }

    static Comparison of(ObjectNode before, ObjectNode after, Type type) {
        Comparison comparison = empty();
        comparison.compareFields(before, after, type);
        return comparison;
    }

    private static Comparison empty() {
        return new Comparison(new FieldSet(), new FieldSet(), new FieldSet());
    }

    /** Returns the added and modified fields. */
    public FieldSet written() {
        return added.union(modified);
    }

    /** Returns the comparison without these fields and their descendants. */
    public Comparison ignoring(FieldSet fields) {
        return fields.isEmpty()
                ? this
                : new Comparison(
                        added.recursiveDifference(fields),
                        modified.recursiveDifference(fields),
                        removed.recursiveDifference(fields));
    }

    private void compareFields(@Nullable ObjectNode before, @Nullable ObjectNode after, Type type) {
        Set<String> names = new LinkedHashSet<>();
        if (before != null) {
            names.addAll(before.propertyNames());
        }
        if (after != null) {
            names.addAll(after.propertyNames());
        }
        for (String name : names) {
            Type field = type.fieldType(name);
            compare(
                    PathElement.field(name),
                    before == null ? null : before.get(name),
                    after == null ? null : after.get(name),
                    field == null ? Type.ANY : field);
        }
    }

    private void compare(PathElement element, @Nullable JsonNode before, @Nullable JsonNode after, Type type) {
        if (Objects.equals(before, after)) {
            return;
        }
        MergeMode old = type.mergeMode(before);
        MergeMode now = type.mergeMode(after);
        boolean leaf;
        if (after == null) {
            leaf = compare(element, before, null, type, old);
        } else if (before == null || old == now) {
            leaf = compare(element, before, after, type, now);
        } else {
            // The old descendants are removed, the new ones are added, and the value itself is modified.
            compare(element, before, after, type, old);
            leaf = compare(element, before, after, type, now);
        }
        if (!leaf) {
            recordChange(element, before, after);
        }
    }

    /** Compares two values of the same form, and returns whether they were compared atomically. */
    private boolean compare(
            PathElement element, @Nullable JsonNode before, @Nullable JsonNode after, Type type, MergeMode mergeMode) {
        boolean leaf = switch (mergeMode) {
            case SCALAR -> true;
            case MAP -> type.isAtomicMap() || (isEmpty(asMap(before)) && isEmpty(asMap(after)));
            case LIST -> type.isAtomicList() || (isEmpty(asList(before)) && isEmpty(asList(after)));
        };
        if (leaf) {
            recordChange(element, before, after);
            if (before != null && after != null && !Values.same(before, after)) {
                modified.add(element);
            }
            return true;
        }
        Comparison childComparison = new Comparison(added.fill(element), modified.fill(element), removed.fill(element));
        if (mergeMode == MergeMode.MAP) {
            childComparison.compareFields(asMap(before), asMap(after), type);
        } else {
            childComparison.compareElements(asList(before), asList(after), type);
        }
        added.dropEmpty(element);
        modified.dropEmpty(element);
        removed.dropEmpty(element);
        return false;
    }

    private void compareElements(@Nullable ArrayNode before, @Nullable ArrayNode after, Type list) {
        Map<PathElement, List<JsonNode>> old = groupByKey(before, list);
        Map<PathElement, List<JsonNode>> now = groupByKey(after, list);
        Set<PathElement> all = new LinkedHashSet<>(old.keySet());
        all.addAll(now.keySet());
        for (PathElement element : all) {
            compareElement(
                    element,
                    old.getOrDefault(element, List.of()),
                    now.getOrDefault(element, List.of()),
                    list.itemType());
        }
    }

    /** Duplicate elements are treated as one atomic value. */
    private void compareElement(PathElement element, List<JsonNode> before, List<JsonNode> after, Type items) {
        @Nullable JsonNode old = before.isEmpty() ? null : before.getFirst();
        @Nullable JsonNode now = after.isEmpty() ? null : after.getFirst();
        if (before.size() <= 1 && after.size() <= 1) {
            compare(element, old, now, items);
        } else if (before.size() > 1 && after.size() > 1) {
            if (!areEqual(before, after)) {
                modified.add(element);
            }
        } else if (before.size() > 1) {
            if (now != null) {
                compare(element, null, now, items);
            }
            removed.add(element);
        } else {
            if (old != null) {
                compare(element, old, null, items);
            }
            added.add(element);
        }
    }

    private static boolean areEqual(List<JsonNode> before, List<JsonNode> after) {
        if (before.size() != after.size()) {
            return false;
        }
        for (int i = 0; i < before.size(); i++) {
            if (!Values.same(before.get(i), after.get(i))) {
                return false;
            }
        }
        return true;
    }

    private void recordChange(PathElement element, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (before == null) {
            added.add(element);
        } else if (after == null) {
            removed.add(element);
        }
    }

    private static boolean isEmpty(@Nullable JsonNode container) {
        return container == null || container.isEmpty();
    }

    private static @Nullable ArrayNode asList(@Nullable JsonNode node) {
        return node instanceof ArrayNode list ? list : null;
    }

    private static @Nullable ObjectNode asMap(@Nullable JsonNode node) {
        return node instanceof ObjectNode map ? map : null;
    }

    private static Map<PathElement, List<JsonNode>> groupByKey(@Nullable ArrayNode list, Type type) {
        Map<PathElement, List<JsonNode>> keyed = new LinkedHashMap<>();
        if (list == null) {
            return keyed;
        }
        int index = 0;
        for (JsonNode item : list) {
            PathElement key = type.pathElement(item);
            if (key == null && item.isObject() && !type.isSet()) {
                throw ApiException.badRequest(
                        "associative list with keys has an element that omits key field " + type.listMapKeys());
            }
            PathElement element = Objects.requireNonNullElse(key, PathElement.index(index++));
            keyed.computeIfAbsent(element, e -> new ArrayList<>()).add(item);
        }
        return keyed;
    }
}

package io.davit.patch.diff;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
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
 * Computes the field-level diff between two revisions of an object.
 *
 * <p>Elements of keyed lists are matched by key, regardless of position. Lists of scalars are compared atomically.
 * Server-maintained metadata (resourceVersion, generation, managedFields) is ignored.
 */
public final class FieldDiff {

    private static final Set<String> IGNORED_METADATA_FIELDS = Set.of("resourceVersion", "generation", "managedFields");

    /** Candidate list keys, most likely first. The first one that uniquely identifies every element is used. */
    private static final List<List<String>> CANDIDATE_LIST_KEYS = List.of(
            List.of("name"),
            List.of("type"),
            List.of("key"),
            List.of("uid"),
            List.of("ip"),
            List.of("id"),
            List.of("containerPort"),
            List.of("containerPort", "protocol"),
            List.of("port"),
            List.of("port", "protocol"),
            List.of("mountPath"),
            List.of("devicePath"),
            List.of("host"),
            List.of("path"));

    private final List<FieldChange> changes = new ArrayList<>();
    private final List<FieldPathSegment> path = new ArrayList<>();

    private FieldDiff() {}

    public static List<FieldChange> compute(ObjectNode before, ObjectNode after) {
        FieldDiff fieldDiff = new FieldDiff();
        fieldDiff.compare(withoutIgnoredFields(before), withoutIgnoredFields(after));
        return List.copyOf(fieldDiff.changes);
    }

    private static ObjectNode withoutIgnoredFields(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        if (copy.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(IGNORED_METADATA_FIELDS);
        }
        return copy;
    }

    private void compare(@Nullable JsonNode before, @Nullable JsonNode after) {
        if (before instanceof ObjectNode left && after instanceof ObjectNode right) {
            diffFields(left, right);
        } else if (before instanceof ArrayNode left && after instanceof ArrayNode right) {
            diffElements(left, right);
        } else if (before == null || after == null || !Json.same(before, after)) {
            changes.add(new FieldChange(path, before, after, false));
        }
    }

    private void diffFields(ObjectNode before, ObjectNode after) {
        Set<String> names = new LinkedHashSet<>(before.propertyNames());
        names.addAll(after.propertyNames());
        for (String name : names) {
            if (before.has(name) || after.has(name)) {
                diffAt(new FieldPathSegment.Field(name), before.get(name), after.get(name));
            }
        }
    }

    private void diffElements(ArrayNode before, ArrayNode after) {
        if (Json.same(before, after)) {
            return;
        }
        List<String> keys = findListKeys(before, after);
        if (keys != null) {
            diffByKey(keys, before, after);
        } else if (before.isEmpty()
                || after.isEmpty()
                || !(before.get(0).isContainer() && after.get(0).isContainer())) {
            changes.add(new FieldChange(path, before, after, false));
        } else {
            for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
                diffAt(new FieldPathSegment.Index(i), before.get(i), after.get(i));
            }
        }
    }

    private void diffByKey(List<String> keys, ArrayNode before, ArrayNode after) {
        Map<List<JsonNode>, ObjectNode> old = indexByKey(keys, before);
        Map<List<JsonNode>, ObjectNode> now = indexByKey(keys, after);
        int previousSize = changes.size();
        for (JsonNode element : before) {
            if (element instanceof ObjectNode object) {
                diffAt(new FieldPathSegment.ListKey(keys, object), object, now.get(keyValues(keys, object)));
            }
        }
        for (JsonNode element : after) {
            if (element instanceof ObjectNode object && !old.containsKey(keyValues(keys, object))) {
                diffAt(new FieldPathSegment.ListKey(keys, object), null, object);
            }
        }
        if (changes.size() == previousSize) {
            // The same elements in another order.
            changes.add(new FieldChange(path, before, after, false));
        }
    }

    private void diffAt(FieldPathSegment fieldPathSegment, @Nullable JsonNode before, @Nullable JsonNode after) {
        path.add(fieldPathSegment);
        compare(before, after);
        path.removeLast();
    }

    private static @Nullable List<String> findListKeys(ArrayNode before, ArrayNode after) {
        return CANDIDATE_LIST_KEYS.stream()
                .filter(keys -> areUniqueKeys(keys, before) && areUniqueKeys(keys, after))
                .findFirst()
                .orElse(null);
    }

    private static boolean areUniqueKeys(List<String> keys, ArrayNode list) {
        for (JsonNode element : list) {
            if (keys.stream().anyMatch(key -> !element.path(key).isValueNode())) {
                return false;
            }
        }
        return indexByKey(keys, list).size() == list.size();
    }

    private static Map<List<JsonNode>, ObjectNode> indexByKey(List<String> keys, ArrayNode list) {
        Map<List<JsonNode>, ObjectNode> elements = new HashMap<>();
        for (JsonNode element : list) {
            if (element instanceof ObjectNode object) {
                elements.put(keyValues(keys, object), object);
            }
        }
        return elements;
    }

    private static List<JsonNode> keyValues(List<String> keys, ObjectNode element) {
        return keys.stream()
                .map(key -> Objects.requireNonNull(element.get(key)))
                .toList();
    }
}

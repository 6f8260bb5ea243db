package io.davit.patch;

import static io.davit.patch.StrategicMergePatch.DIRECTIVE;

import io.davit.model.json.Json;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges one list in a strategic merge patch: objects by their merge key, and scalars as a set.
 *
 * <p>Apart from sorting, a merge takes linear time. If several live elements have the same key, the patch is merged
 * into the first, and a deletion removes them all.
 */
final class StrategicListMerge {

    private final String key;
    private final @Nullable Schema element;

    private StrategicListMerge(String key, @Nullable Schema element) {
        this.key = key;
        this.element = element;
    }

    static StrategicListMerge of(@Nullable Schema list) {
        return list == null
                ? new StrategicListMerge("", null)
                : new StrategicListMerge(list.patchMergeKey(), list.items());
    }

    ArrayNode merge(ArrayNode live, ArrayNode patch) {
        if (live.isEmpty() && patch.isEmpty()) {
            return live;
        }
        List<JsonNode> old = StrategicMergePatch.elements(live);
        List<JsonNode> changes = StrategicMergePatch.elements(patch);
        if (!holdsMaps(live, patch)) {
            return arranged(distinct(live, patch), changes, old);
        }
        if (key.isEmpty()) {
            throw PatchErrors.unfit("cannot merge lists without merge key");
        }
        Set<Object> deleted = new HashSet<>();
        boolean replace = false;
        List<JsonNode> plain = new ArrayList<>();
        for (JsonNode change : changes) {
            JsonNode directive = change.get(DIRECTIVE);
            if (directive == null) {
                plain.add(change);
            } else {
                switch (directive.asString("")) {
                    case "delete" -> deleted.add(keyOf(change));
                    case "replace" -> replace = true;
                    case "merge" -> throw PatchErrors.unfit("merging lists cannot yet be specified in the patch");
                    default -> throw PatchErrors.unfit("unknown patch type in a list: " + Json.text(directive));
                }
            }
        }
        if (replace) {
            plain.forEach(this::keyOf);
            return list(plain);
        }
        old.removeIf(each -> each.has(key) && deleted.contains(keyOf(each)));
        return arranged(mergeMaps(old, plain), plain, old);
    }

    /** Returns the list without the values in {@code gone}. */
    ArrayNode delete(ArrayNode live, ArrayNode gone) {
        if (live.isEmpty() && gone.isEmpty()) {
            return live;
        }
        if (holdsMaps(live, gone)) {
            return merge(live, gone);
        }
        Set<Object> values = new HashSet<>();
        gone.forEach(value -> values.add(JsonTrees.scalar(value)));
        ArrayNode left = Json.array();
        live.forEach(value -> {
            if (!values.contains(JsonTrees.scalar(value))) {
                left.add(value);
            }
        });
        return left;
    }

    /** Merges both lists and sorts the result by {@code order}. At least one list must be present. */
    ArrayNode ordered(@Nullable ArrayNode live, @Nullable ArrayNode patch, ArrayNode order, boolean merges) {
        List<JsonNode> wanted = StrategicMergePatch.elements(order);
        if (patch != null) {
            checkOrder(patch, wanted);
        }
        if ((live == null || live.isEmpty()) && (patch == null || patch.isEmpty())) {
            throw PatchErrors.unfit("no elements in any of the given slices");
        }
        List<JsonNode> old = remembered(live, patch);
        ArrayNode merged;
        if (patch == null) {
            merged = live == null ? Json.array() : live;
        } else if (live == null) {
            StrategicMergePatch.dropDirectives(patch);
            merged = patch;
        } else {
            merged = merges ? merge(live, patch) : patch;
        }
        if (merged.isEmpty()) {
            return merged;
        }
        if (!key.isEmpty()) {
            holdsMaps(merged, order);
        }
        return arranged(StrategicMergePatch.elements(merged), wanted, old);
    }

    /**
     * Returns the live elements in the order that applies to those the patch does not order. Kubernetes merges in
     * place, so new elements take the positions of deleted ones.
     */
    private List<JsonNode> remembered(@Nullable ArrayNode live, @Nullable ArrayNode patch) {
        List<JsonNode> old = StrategicMergePatch.elements(live);
        if (key.isEmpty() || patch == null || old.isEmpty()) {
            return old;
        }
        Set<Object> deleted = new HashSet<>();
        List<JsonNode> added = new ArrayList<>();
        Set<Object> known = places(old).keySet();
        for (JsonNode change : patch) {
            if (isDeletion(change)) {
                deleted.add(identity(change));
            } else if (change.has(key) && !known.contains(identity(change))) {
                added.add(change);
            }
        }
        int length = old.size();
        old.removeIf(each -> deleted.contains(identity(each)));
        old.addAll(added.subList(0, Math.min(added.size(), length - old.size())));
        return old;
    }

    private static boolean isDeletion(JsonNode change) {
        return change.path(DIRECTIVE).asString("").equals("delete");
    }

    /**
     * Checks that the patch's elements all appear in the order list, in the same sequence. Replace directives are
     * ignored unless they come last.
     */
    private void checkOrder(ArrayNode patch, List<JsonNode> wanted) {
        if (wanted.isEmpty()) {
            return;
        }
        List<JsonNode> given =
                patch.valueStream().filter(each -> !isDeletion(each)).toList();
        int next = 0;
        int at = 0;
        while (next < given.size() && at < wanted.size()) {
            JsonNode each = given.get(next);
            if (each.has(DIRECTIVE)) {
                next++;
            } else {
                next += identity(wanted.get(at)).equals(identity(each)) ? 1 : 0;
                at++;
            }
        }
        if (next < given.size()) {
            throw PatchErrors.unfit("The order in patch list:\n" + Json.text(patch)
                    + "\n doesn't match $setElementOrder list:\n" + Json.text(list(wanted)) + "\n");
        }
    }

    private List<JsonNode> mergeMaps(List<JsonNode> old, List<JsonNode> changes) {
        List<JsonNode> all = new ArrayList<>(old);
        Map<Object, Integer> places = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).has(key)) {
                places.putIfAbsent(keyOf(all.get(i)), i);
            }
        }
        for (JsonNode change : changes) {
            Integer place = places.putIfAbsent(keyOf(change), all.size());
            if (place == null) {
                all.add(change);
            } else {
                all.set(
                        place,
                        StrategicMergePatch.mergeMap(
                                (ObjectNode) all.get(place), (ObjectNode) change.deepCopy(), element));
            }
        }
        return all;
    }

    /**
     * Returns the merged elements in their final order. Patched elements keep the patch's order and the others keep
     * theirs; their relative order changes only if the patch requires it.
     */
    private ArrayNode arranged(List<JsonNode> merged, List<JsonNode> first, List<JsonNode> before) {
        Map<Object, Integer> wanted = places(first);
        Map<Object, Integer> was = places(before);
        List<JsonNode> named = new ArrayList<>();
        List<JsonNode> others = new ArrayList<>();
        merged.forEach(each -> (wanted.containsKey(identity(each)) ? named : others).add(each));
        named.sort(Comparator.comparingInt(each -> place(wanted, each)));
        others.sort(Comparator.comparingInt(each -> place(was, each)));
        ArrayNode result = Json.array();
        int next = 0;
        for (JsonNode each : named) {
            int place = place(was, each);
            while (next < others.size() && place(was, others.get(next)) < place && place < Integer.MAX_VALUE) {
                result.add(others.get(next++));
            }
            result.add(each);
        }
        others.subList(next, others.size()).forEach(result::add);
        return result;
    }

    private Map<Object, Integer> places(List<JsonNode> elements) {
        Map<Object, Integer> places = new LinkedHashMap<>();
        for (JsonNode each : elements) {
            places.putIfAbsent(identity(each), places.size());
        }
        return places;
    }

    private int place(Map<Object, Integer> places, JsonNode element) {
        return places.getOrDefault(identity(element), Integer.MAX_VALUE);
    }

    private Object identity(JsonNode element) {
        return element.isObject() ? keyOf(element) : JsonTrees.scalar(element);
    }

    private Object keyOf(JsonNode map) {
        JsonNode value = map.get(key);
        if (value == null) {
            throw PatchErrors.unfit("map: " + Json.text(map) + " does not contain declared merge key: " + key);
        }
        return JsonTrees.scalar(value);
    }

    /** Returns whether the lists contain maps rather than scalars. Mixed lists, nulls and nested lists are rejected. */
    private static boolean holdsMaps(ArrayNode... lists) {
        JsonNode first = null;
        for (ArrayNode list : lists) {
            for (JsonNode each : list) {
                if (each.isArray()) {
                    throw PatchErrors.unfit("lists of lists are not supported");
                }
                if (each.isNull() || (first != null && first.getNodeType() != each.getNodeType())) {
                    throw PatchErrors.unfit("list element types are not identical: " + Json.text(list));
                }
                first = each;
            }
        }
        return first != null && first.isObject();
    }

    private static List<JsonNode> distinct(ArrayNode live, ArrayNode patch) {
        Map<Object, JsonNode> values = new LinkedHashMap<>();
        StrategicMergePatch.elements(live, patch).forEach(value -> values.putIfAbsent(JsonTrees.scalar(value), value));
        return new ArrayList<>(values.values());
    }

    private static ArrayNode list(List<JsonNode> elements) {
        return Json.array().addAll(elements);
    }
}

package io.davit.patch;

import static io.davit.patch.StrategicMergePatch.PATCH_DIRECTIVE;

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
final class StrategicListMerger {

    private final String mergeKey;
    private final @Nullable Schema elementSchema;

    private StrategicListMerger(String mergeKey, @Nullable Schema elementSchema) {
        this.mergeKey = mergeKey;
        this.elementSchema = elementSchema;
    }

    static StrategicListMerger of(@Nullable Schema list) {
        return list == null
                ? new StrategicListMerger("", null)
                : new StrategicListMerger(list.patchMergeKey(), list.items());
    }

    ArrayNode merge(ArrayNode live, ArrayNode patch) {
        if (live.isEmpty() && patch.isEmpty()) {
            return live;
        }
        List<JsonNode> old = StrategicMergePatch.concat(live);
        List<JsonNode> changes = StrategicMergePatch.concat(patch);
        if (!containsMaps(live, patch)) {
            return reorder(mergeScalars(live, patch), changes, old);
        }
        if (mergeKey.isEmpty()) {
            throw PatchErrors.cannotApplyError("cannot merge lists without merge key");
        }
        Set<Object> deleted = new HashSet<>();
        boolean replace = false;
        List<JsonNode> plain = new ArrayList<>();
        for (JsonNode change : changes) {
            JsonNode directive = change.get(PATCH_DIRECTIVE);
            if (directive == null) {
                plain.add(change);
            } else {
                switch (directive.asString("")) {
                    case "delete" -> deleted.add(mergeKeyOf(change));
                    case "replace" -> replace = true;
                    case "merge" ->
                        throw PatchErrors.cannotApplyError("merging lists cannot yet be specified in the patch");
                    default ->
                        throw PatchErrors.cannotApplyError("unknown patch type in a list: " + Json.text(directive));
                }
            }
        }
        if (replace) {
            plain.forEach(this::mergeKeyOf);
            return toArrayNode(plain);
        }
        old.removeIf(each -> each.has(mergeKey) && deleted.contains(mergeKeyOf(each)));
        return reorder(mergeMaps(old, plain), plain, old);
    }

    /** Returns the list without the values in {@code deletions}. */
    ArrayNode deleteElements(ArrayNode live, ArrayNode deletions) {
        if (live.isEmpty() && deletions.isEmpty()) {
            return live;
        }
        if (containsMaps(live, deletions)) {
            return merge(live, deletions);
        }
        Set<Object> values = new HashSet<>();
        deletions.forEach(value -> values.add(JsonTrees.toMapKey(value)));
        ArrayNode left = Json.array();
        live.forEach(value -> {
            if (!values.contains(JsonTrees.toMapKey(value))) {
                left.add(value);
            }
        });
        return left;
    }

    /** Merges both lists and sorts the result by {@code order}. At least one list must be present. */
    ArrayNode mergeWithOrder(
            @Nullable ArrayNode live, @Nullable ArrayNode patch, ArrayNode order, boolean hasMergeStrategy) {
        List<JsonNode> desired = StrategicMergePatch.concat(order);
        if (patch != null) {
            validatePatchOrder(patch, desired);
        }
        if ((live == null || live.isEmpty()) && (patch == null || patch.isEmpty())) {
            throw PatchErrors.cannotApplyError("no elements in any of the given slices");
        }
        List<JsonNode> old = liveOrder(live, patch);
        ArrayNode merged;
        if (patch == null) {
            merged = live == null ? Json.array() : live;
        } else if (live == null) {
            StrategicMergePatch.dropDirectives(patch);
            merged = patch;
        } else {
            merged = hasMergeStrategy ? merge(live, patch) : patch;
        }
        if (merged.isEmpty()) {
            return merged;
        }
        if (!mergeKey.isEmpty()) {
            containsMaps(merged, order);
        }
        return reorder(StrategicMergePatch.concat(merged), desired, old);
    }

    /**
     * Returns the live elements in the order that applies to those the patch does not order. Kubernetes merges in
     * place, so new elements take the positions of deleted ones.
     */
    private List<JsonNode> liveOrder(@Nullable ArrayNode live, @Nullable ArrayNode patch) {
        List<JsonNode> old = StrategicMergePatch.concat(live);
        if (mergeKey.isEmpty() || patch == null || old.isEmpty()) {
            return old;
        }
        Set<Object> deleted = new HashSet<>();
        List<JsonNode> added = new ArrayList<>();
        Set<Object> liveKeys = indexByKey(old).keySet();
        for (JsonNode change : patch) {
            if (isDeletion(change)) {
                deleted.add(identityOf(change));
            } else if (change.has(mergeKey) && !liveKeys.contains(identityOf(change))) {
                added.add(change);
            }
        }
        int length = old.size();
        old.removeIf(each -> deleted.contains(identityOf(each)));
        old.addAll(added.subList(0, Math.min(added.size(), length - old.size())));
        return old;
    }

    private static boolean isDeletion(JsonNode change) {
        return change.path(PATCH_DIRECTIVE).asString("").equals("delete");
    }

    /**
     * Checks that the patch's elements all appear in the order list, in the same sequence. Replace directives are
     * ignored unless they come last.
     */
    private void validatePatchOrder(ArrayNode patch, List<JsonNode> desired) {
        if (desired.isEmpty()) {
            return;
        }
        List<JsonNode> patchItems =
                patch.valueStream().filter(each -> !isDeletion(each)).toList();
        int next = 0;
        int at = 0;
        while (next < patchItems.size() && at < desired.size()) {
            JsonNode each = patchItems.get(next);
            if (each.has(PATCH_DIRECTIVE)) {
                next++;
            } else {
                next += identityOf(desired.get(at)).equals(identityOf(each)) ? 1 : 0;
                at++;
            }
        }
        if (next < patchItems.size()) {
            throw PatchErrors.cannotApplyError("The order in patch list:\n" + Json.text(patch)
                    + "\n doesn't match $setElementOrder list:\n" + Json.text(toArrayNode(desired)) + "\n");
        }
    }

    private List<JsonNode> mergeMaps(List<JsonNode> old, List<JsonNode> changes) {
        List<JsonNode> all = new ArrayList<>(old);
        Map<Object, Integer> indexes = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).has(mergeKey)) {
                indexes.putIfAbsent(mergeKeyOf(all.get(i)), i);
            }
        }
        for (JsonNode change : changes) {
            Integer index = indexes.putIfAbsent(mergeKeyOf(change), all.size());
            if (index == null) {
                all.add(change);
            } else {
                all.set(
                        index,
                        StrategicMergePatch.mergeMap(
                                (ObjectNode) all.get(index), (ObjectNode) change.deepCopy(), elementSchema));
            }
        }
        return all;
    }

    /**
     * Returns the merged elements in their final order. Patched elements keep the patch's order and the others keep
     * theirs; their relative order changes only if the patch requires it.
     */
    private ArrayNode reorder(List<JsonNode> merged, List<JsonNode> patchOrder, List<JsonNode> serverOrder) {
        Map<Object, Integer> desired = indexByKey(patchOrder);
        Map<Object, Integer> liveIndexes = indexByKey(serverOrder);
        List<JsonNode> patched = new ArrayList<>();
        List<JsonNode> others = new ArrayList<>();
        merged.forEach(each -> (desired.containsKey(identityOf(each)) ? patched : others).add(each));
        patched.sort(Comparator.comparingInt(each -> indexOf(desired, each)));
        others.sort(Comparator.comparingInt(each -> indexOf(liveIndexes, each)));
        ArrayNode result = Json.array();
        int next = 0;
        for (JsonNode each : patched) {
            int index = indexOf(liveIndexes, each);
            while (next < others.size()
                    && indexOf(liveIndexes, others.get(next)) < index
                    && index < Integer.MAX_VALUE) {
                result.add(others.get(next++));
            }
            result.add(each);
        }
        others.subList(next, others.size()).forEach(result::add);
        return result;
    }

    private Map<Object, Integer> indexByKey(List<JsonNode> elements) {
        Map<Object, Integer> indexes = new LinkedHashMap<>();
        for (JsonNode each : elements) {
            indexes.putIfAbsent(identityOf(each), indexes.size());
        }
        return indexes;
    }

    private int indexOf(Map<Object, Integer> indexes, JsonNode element) {
        return indexes.getOrDefault(identityOf(element), Integer.MAX_VALUE);
    }

    private Object identityOf(JsonNode element) {
        return element.isObject() ? mergeKeyOf(element) : JsonTrees.toMapKey(element);
    }

    private Object mergeKeyOf(JsonNode map) {
        JsonNode value = map.get(mergeKey);
        if (value == null) {
            throw PatchErrors.cannotApplyError(
                    "map: " + Json.text(map) + " does not contain declared merge key: " + mergeKey);
        }
        return JsonTrees.toMapKey(value);
    }

    /** Returns whether the lists contain maps rather than scalars. Mixed lists, nulls and nested lists are rejected. */
    private static boolean containsMaps(ArrayNode... lists) {
        JsonNode first = null;
        for (ArrayNode list : lists) {
            for (JsonNode each : list) {
                if (each.isArray()) {
                    throw PatchErrors.cannotApplyError("lists of lists are not supported");
                }
                if (each.isNull() || (first != null && first.getNodeType() != each.getNodeType())) {
                    throw PatchErrors.cannotApplyError("list element types are not identical: " + Json.text(list));
                }
                first = each;
            }
        }
        return first != null && first.isObject();
    }

    private static List<JsonNode> mergeScalars(ArrayNode live, ArrayNode patch) {
        Map<Object, JsonNode> values = new LinkedHashMap<>();
        StrategicMergePatch.concat(live, patch).forEach(value -> values.putIfAbsent(JsonTrees.toMapKey(value), value));
        return new ArrayList<>(values.values());
    }

    private static ArrayNode toArrayNode(List<JsonNode> elements) {
        return Json.array().addAll(elements);
    }
}

package io.davit.patch.typed;

import io.davit.model.json.Json;
import io.davit.patch.fields.PathElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges an applied configuration into a live object. Nothing is removed, and applied values win.
 *
 * <p>The elements that both have come in the order of the applied list; elements that only one has keep their place among their
 * neighbours.
 */
final class ApplyMerger {

    private ApplyMerger() {}

    static ObjectNode merge(ObjectNode live, ObjectNode applied, Type type) {
        return mergeMaps(live, applied, type);
    }

    private static JsonNode mergeValues(@Nullable JsonNode live, @Nullable JsonNode applied, Type type) {
        if (applied == null) {
            return Objects.requireNonNull(live);
        }
        if (live == null || live == applied) {
            return applied;
        }
        return switch (type.mergeMode(applied)) {
            case SCALAR -> applied;
            case MAP ->
                type.isAtomicMap() || (live.isEmpty() && applied.isEmpty())
                        ? applied
                        : mergeMaps(
                                live instanceof ObjectNode map ? map : Json.object(),
                                applied instanceof ObjectNode map ? map : Json.object(),
                                type);
            case LIST ->
                type.isAtomicList() || (live.isEmpty() && applied.isEmpty())
                        ? applied
                        : mergeLists(
                                live instanceof ArrayNode list ? list : Json.array(),
                                applied instanceof ArrayNode list ? list : Json.array(),
                                type);
        };
    }

    private static ObjectNode mergeMaps(ObjectNode live, ObjectNode applied, Type type) {
        ObjectNode merged = Json.object();
        for (Map.Entry<String, JsonNode> member : live.properties()) {
            String name = member.getKey();
            JsonNode other = applied.get(name);
            Type field = other == null ? null : type.fieldType(name);
            merged.set(name, field == null ? member.getValue() : mergeValues(member.getValue(), other, field));
        }
        applied.properties().forEach(member -> merged.putIfAbsent(member.getKey(), member.getValue()));
        return merged;
    }

    private static ArrayNode mergeLists(ArrayNode live, ArrayNode applied, Type type) {
        List<PathElement> liveElements = pathElements(live, type);
        List<PathElement> appliedElements = pathElements(applied, type);
        Map<PathElement, JsonNode> liveByElement = indexByPathElement(live, liveElements);
        Set<PathElement> desired = new HashSet<>(appliedElements);
        ArrayNode merged = Json.array();
        int at = 0;
        for (int i = 0; i < appliedElements.size(); i++) {
            PathElement element = appliedElements.get(i);
            PathElement nextShared = nextSharedElement(appliedElements, i, liveByElement);
            while (at < liveElements.size() && !liveElements.get(at).equals(nextShared)) {
                boolean shared = desired.contains(liveElements.get(at));
                if (!shared) {
                    merged.add(live.get(at));
                }
                at++;
                if (shared && nextShared == null) {
                    // A duplicate of an element that was already merged.
                    break;
                }
            }
            merged.add(mergeValues(liveByElement.get(element), applied.get(i), type.itemType()));
            if (at < liveElements.size() && liveElements.get(at).equals(element)) {
                at++;
            }
        }
        for (; at < liveElements.size(); at++) {
            if (!desired.contains(liveElements.get(at))) {
                merged.add(live.get(at));
            }
        }
        return merged;
    }

    /**
     * Returns the first applied element from {@code from} that is also in the live list. Live elements are copied until
     * it is reached.
     */
    private static @Nullable PathElement nextSharedElement(
            List<PathElement> applied, int from, Map<PathElement, JsonNode> liveByElement) {
        for (PathElement element : applied.subList(from, applied.size())) {
            if (liveByElement.containsKey(element)) {
                return element;
            }
        }
        return null;
    }

    /** Indexes a list by path element. Duplicate elements are never merged. */
    private static Map<PathElement, JsonNode> indexByPathElement(ArrayNode list, List<PathElement> elements) {
        Map<PathElement, JsonNode> liveByElement = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            liveByElement.merge(elements.get(i), list.get(i), (one, other) -> NullNode.getInstance());
        }
        return liveByElement;
    }

    private static List<PathElement> pathElements(ArrayNode list, Type type) {
        List<PathElement> elements = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            elements.add(Objects.requireNonNullElse(type.pathElement(list.get(i)), PathElement.index(i)));
        }
        return elements;
    }
}

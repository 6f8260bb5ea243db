package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the elements of a list, so that they are found again after a client of another version has changed it.
 *
 * <p>A selector has the element's {@code key} if all elements have distinct ones. Otherwise it finds an element that is
 * unchanged, or the only one that has changed.
 */
final class ListIndex {
    static final String KEY = "key";
    static final String INDEX = "index";

    private final List<JsonNode> keys;
    private final Map<Long, Integer> indexesByKey = new HashMap<>();
    private final long[] digests;
    private final Map<Long, List<Integer>> indexesByDigest = new HashMap<>();
    private final long checksum;

    ListIndex(JsonNode list, @Nullable FieldType type) {
        keys = list.valueStream().map(element -> keyOf(element, type)).toList();
        digests = list.valueStream().mapToLong(Digest::compute).toArray();
        checksum = Arrays.stream(digests).sum();
        for (int i = 0; i < digests.length; i++) {
            indexesByDigest
                    .computeIfAbsent(digests[i], digest -> new ArrayList<>())
                    .add(i);
            if (!keys.get(i).isMissingNode()) {
                indexesByKey.putIfAbsent(Digest.compute(keys.get(i)), i);
            }
        }
    }

    private static JsonNode keyOf(JsonNode element, @Nullable FieldType list) {
        if (list == null) {
            return MissingNode.getInstance();
        }
        if (element.isValueNode() && list.javaType().isTypeOrSubTypeOf(Set.class)) {
            return element;
        }
        ObjectNode key = JsonNodeFactory.instance.objectNode();
        list.listKeys().forEach(name -> JsonTrees.put(key, name, element.path(name)));
        return key.isEmpty() ? MissingNode.getInstance() : key;
    }

    boolean isKeyed() {
        return indexesByKey.size() == keys.size();
    }

    ObjectNode selectorOf(int index) {
        ObjectNode selector = JsonNodeFactory.instance.objectNode().put(INDEX, index);
        return isKeyed()
                ? selector.set(KEY, keys.get(index))
                : selector.put("digest", digests[index])
                        .put("occurrence", Collections.binarySearch(indexesWith(digests[index]), index))
                        .put("others", checksum - digests[index]);
    }

    /** Returns the index of the selected element, or -1 if the list no longer has it. */
    int find(JsonNode selector) {
        if (selector.has(KEY)) {
            return indexesByKey.getOrDefault(Digest.compute(selector.get(KEY)), -1);
        }
        int index = selector.path(INDEX).asInt();
        List<Integer> equal = indexesWith(selector.path("digest").asLong());
        int occurrence = selector.path("occurrence").asInt();
        if (occurrence >= 0 && occurrence < equal.size()) {
            return equal.get(occurrence);
        }
        return index >= 0
                        && index < digests.length
                        && checksum - digests[index] == selector.path("others").asLong()
                ? index
                : -1;
    }

    private List<Integer> indexesWith(long digest) {
        return indexesByDigest.getOrDefault(digest, List.of());
    }
}

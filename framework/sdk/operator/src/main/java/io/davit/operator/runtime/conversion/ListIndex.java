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
 * <p>A selector has the element's {@code key} if all elements have distinct ones. Otherwise it finds only an unchanged
 * element, because an edited one cannot be told from its replacement.
 */
final class ListIndex {
    static final String KEY = "key";
    static final String INDEX = "index";

    /** What has become of an element. */
    sealed interface Match {
        record Found(int index) implements Match {}

        record Removed() implements Match {}

        record Unknown() implements Match {}
    }

    private final List<JsonNode> keys;
    private final Map<Long, List<Integer>> indexesByKey = new HashMap<>();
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
                indexesByKey
                        .computeIfAbsent(Digest.compute(keys.get(i)), key -> new ArrayList<>())
                        .add(i);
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
                        .put("occurrences", indexesWith(digests[index]).size())
                        .put("others", checksum - digests[index]);
    }

    Match find(JsonNode selector) {
        boolean hasKey = selector.has(KEY);
        List<Integer> matching = hasKey
                ? indexesByKey.getOrDefault(Digest.compute(selector.get(KEY)), List.of())
                : indexesWith(selector.path("digest").asLong());
        if (matching.isEmpty()) {
            boolean isRemoved = hasKey
                    || digests.length == 0
                    || checksum == selector.path("others").asLong();
            return isRemoved ? new Match.Removed() : new Match.Unknown();
        }
        int occurrence = selector.path("occurrence").asInt();
        return matching.size() == selector.path("occurrences").asInt(1)
                        && occurrence >= 0
                        && occurrence < matching.size()
                ? new Match.Found(matching.get(occurrence))
                : new Match.Unknown();
    }

    private List<Integer> indexesWith(long digest) {
        return indexesByDigest.getOrDefault(digest, List.of());
    }
}

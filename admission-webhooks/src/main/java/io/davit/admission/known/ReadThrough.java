package io.davit.admission.known;

import io.davit.model.GroupVersionKind;
import io.davit.model.selector.LabelSelector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the objects that one review misses in the cache, because a watch reports a new object only after the client that
 * created it may have sent its next request. All policies of the review get the same result. Not thread-safe.
 */
public final class ReadThrough {

    /** Bounds the requests of a policy that looks up a name for each element of a list. */
    private static final int MAX_READS = 64;

    private final Function<Query, List<ObjectNode>> source;
    private final Map<String, List<ObjectNode>> results = new HashMap<>();

    /**
     * The objects of a kind with a name and labels.
     *
     * @param namespace empty for a cluster-scoped kind
     * @param name empty for any
     */
    public record Query(GroupVersionKind kind, String namespace, String name, LabelSelector labels) {}

    private ReadThrough(Function<Query, List<ObjectNode>> source) {
        this.source = source;
    }

    /** Returns a view of the cache that asks the source for what it lacks. The results never enter the cache. */
    public static KnownObjects over(KnownObjects cache, Function<Query, List<ObjectNode>> source) {
        return new KnownObjects(cache, new ReadThrough(source)::find);
    }

    private List<ObjectNode> find(Query query) {
        // Selectors are compared by their text.
        String key = query.toString();
        return results.size() < MAX_READS
                ? results.computeIfAbsent(key, _ -> source.apply(query))
                : results.getOrDefault(key, List.of());
    }
}

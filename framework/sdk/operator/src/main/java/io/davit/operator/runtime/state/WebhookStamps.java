package io.davit.operator.runtime.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The labels or annotations that admission webhooks have changed in the operator's own writes, such as a timestamp.
 * Treating them as an edit would cause another write, and so on forever.
 */
final class WebhookStamps {

    /** A reconciliation may still hold the response to one of the previous writes. */
    private static final int MAX_REMEMBERED = 32;

    private record Stamp(
            String name, String value, @Nullable String original) {}

    private volatile List<Stamp> stamps = List.of();

    /** Compares the entries before and after a write that had a {@code resourceVersion} precondition. */
    void learn(Map<String, String> before, Map<String, String> after) {
        Map<String, String> original = removeFrom(before);
        Stream<Stamp> added = after.entrySet().stream()
                .filter(each -> !StateAnnotation.isBookkeeping(each.getKey())
                        && !each.getValue().equals(before.get(each.getKey())))
                .map(each -> new Stamp(each.getKey(), each.getValue(), original.get(each.getKey())));
        stamps = Stream.concat(added, stamps.stream()).limit(MAX_REMEMBERED).toList();
    }

    boolean isEmpty() {
        return stamps.isEmpty();
    }

    /** Returns the entries as they would be without the operator's writes. */
    Map<String, String> removeFrom(Map<String, String> entries) {
        Map<String, String> result = new LinkedHashMap<>(entries);
        for (Stamp stamp : stamps.reversed()) {
            if (stamp.value().equals(entries.get(stamp.name()))) {
                result.compute(stamp.name(), (name, value) -> stamp.original());
            }
        }
        return result;
    }
}

package io.davit.operator;

import java.util.Map;

/** Selects all objects that have the given labels. */
@SuppressWarnings("unused") // T specifies the kind
public record Selection<T>(Map<String, String> labels) {

    public Selection {
        labels = Map.copyOf(labels);
    }

    /** Selects all objects of the kind. */
    public static <T> Selection<T> all() {
        return new Selection<>(Map.of());
    }

    public static <T> Selection<T> labelled(Map<String, String> labels) {
        return new Selection<>(labels);
    }

    public static <T> Selection<T> labelled(String key, String value) {
        return new Selection<>(Map.of(key, value));
    }
}

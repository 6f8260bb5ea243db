package io.davit.operator.runtime.match;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Index keys under which selectors and the objects that they match find each other, without a look at everything in their namespace.
 * What is found still has to be matched: a selector stands under one of the labels that it demands.
 */
public final class SelectorKeys {

    private SelectorKeys() {}

    /** The key of a selector, under which the objects are that it may match. */
    public static String ofSelector(String namespace, @Nullable Map<String, String> matchLabels) {
        return keys(namespace, matchLabels).max(Comparator.naturalOrder()).orElse(namespace);
    }

    /** The keys of an object's labels, under which all selectors are that may match it. */
    public static List<String> ofLabels(String namespace, @Nullable Map<String, String> labels) {
        List<String> keys = new ArrayList<>();
        keys.add(namespace);
        keys(namespace, labels).forEach(keys::add);
        return keys;
    }

    /** The same for an object with its labels. */
    public static List<String> ofObject(HasMetadata object) {
        return ofLabels(
                object.getMetadata().getNamespace(), object.getMetadata().getLabels());
    }

    private static Stream<String> keys(String namespace, @Nullable Map<String, String> labels) {
        return labels == null
                ? Stream.empty()
                : labels.entrySet().stream().map(label -> namespace + "/" + label.getKey() + "=" + label.getValue());
    }
}

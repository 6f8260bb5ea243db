package io.davit.operator.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Index keys for finding the objects that match a selector, and vice versa, without scanning a namespace. Results are
 * only candidates and must still be matched, because a selector is indexed by just one of its labels.
 */
public final class SelectorKeys {

    /** The {@linkplain Cache#addIndex index function} for {@link #ofObject}. Controllers that use it share one index. */
    public static final Function<HasMetadata, List<String>> INDEX = SelectorKeys::ofObject;

    private SelectorKeys() {}

    /** Returns the key under which a selector's candidate objects are indexed. */
    public static String ofSelector(String namespace, @Nullable Map<String, String> matchLabels) {
        return labelKeys(namespace, matchLabels).max(Comparator.naturalOrder()).orElse(namespace);
    }

    /** Returns the keys under which all selectors that may match these labels are indexed. */
    public static List<String> ofLabels(String namespace, @Nullable Map<String, String> labels) {
        List<String> keys = new ArrayList<>();
        keys.add(namespace);
        labelKeys(namespace, labels).forEach(keys::add);
        return keys;
    }

    /** Returns the keys for an object's namespace and labels. */
    public static List<String> ofObject(HasMetadata object) {
        return ofLabels(
                object.getMetadata().getNamespace(), object.getMetadata().getLabels());
    }

    private static Stream<String> labelKeys(String namespace, @Nullable Map<String, String> labels) {
        return labels == null
                ? Stream.empty()
                : labels.entrySet().stream().map(label -> namespace + "/" + label.getKey() + "=" + label.getValue());
    }
}

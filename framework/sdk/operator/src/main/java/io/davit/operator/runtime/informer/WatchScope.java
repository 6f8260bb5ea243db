package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Identifies what an informer watches. Operators with equal scopes share one informer.
 *
 * @param labelSelector a label selector, or empty
 * @param fieldSelector a field selector such as {@code metadata.name=x}, or empty
 * @param namespaces empty for all
 * @param fieldManager the field manager whose applied fields are tracked, or empty for none
 */
public record WatchScope<T extends HasMetadata>(
        Kind<T> kind, String labelSelector, String fieldSelector, Set<String> namespaces, String fieldManager) {

    public WatchScope {
        // Sorted, because the order of Set.copyOf differs between JVMs.
        namespaces = kind.namespaced() ? Collections.unmodifiableSet(new TreeSet<>(namespaces)) : Set.of();
    }

    /** Returns the scope of all objects of the kind in the given namespaces, or in all. */
    public static <T extends HasMetadata> WatchScope<T> all(Kind<T> kind, Set<String> namespaces) {
        return new WatchScope<>(kind, "", "", namespaces, "");
    }

    public boolean coversNamespaceOf(Key key) {
        return key.namespace() == null || namespaces.isEmpty() || namespaces.contains(key.namespace());
    }

    /** Returns the scope of the same objects' metadata. */
    WatchScope<PartialObjectMetadata> metadataOnly() {
        return new WatchScope<>(
                new Kind<>(
                        PartialObjectMetadata.class, kind.apiVersion(), kind.name(), kind.plural(), kind.namespaced()),
                labelSelector,
                fieldSelector,
                namespaces,
                "");
    }

    /** Returns the list path for one namespace, or for all if it is empty. */
    String listPath(String namespace) {
        List<String> selectors = new ArrayList<>();
        if (!labelSelector.isEmpty()) {
            selectors.add("labelSelector=" + URLEncoder.encode(labelSelector, StandardCharsets.UTF_8));
        }
        if (!fieldSelector.isEmpty()) {
            selectors.add("fieldSelector=" + URLEncoder.encode(fieldSelector, StandardCharsets.UTF_8));
        }
        String all = kind.path(namespace.isEmpty() ? null : namespace);
        return selectors.isEmpty() ? all : all + "?" + String.join("&", selectors);
    }

    /** Returns the path of a list that has only this object, if it is in the scope. */
    String listPath(Key object) {
        String nameSelector = UncachedMetadataReader.nameSelector(object.name());
        return new WatchScope<>(
                        kind,
                        labelSelector,
                        fieldSelector.isEmpty() ? nameSelector : fieldSelector + "," + nameSelector,
                        namespaces,
                        fieldManager)
                .listPath(Objects.requireNonNullElse(object.namespace(), ""));
    }

    @Override
    public String toString() {
        return kind.plural()
                + (labelSelector.isEmpty() ? "" : " with " + labelSelector)
                + (fieldSelector.isEmpty() ? "" : " where " + fieldSelector)
                + (namespaces.isEmpty() ? "" : " in " + String.join(", ", namespaces));
    }
}

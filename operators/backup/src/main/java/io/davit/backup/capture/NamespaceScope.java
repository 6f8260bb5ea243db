package io.davit.backup.capture;

import io.davit.crds.backup.Backup.Source;
import io.davit.locations.BackupException;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces that a source selects by name, pattern, label and exclusion.
 *
 * <p>The admission policy depends on this class: a source without patterns never selects a namespace that it does not
 * name, unless it has only a label selector or covers the cluster.
 */
final class NamespaceScope {

    private final List<String> explicitNames;
    private final boolean clusterWide;
    private final @Nullable Set<String> selectedNamespaces;
    private final @Nullable Predicate<String> isExcluded;

    /**
     * @param selectedNamespaces null for all namespaces that are not excluded
     */
    private NamespaceScope(
            List<String> explicitNames,
            boolean clusterWide,
            @Nullable Set<String> selectedNamespaces,
            @Nullable Predicate<String> isExcluded) {
        this.explicitNames = explicitNames;
        this.clusterWide = clusterWide;
        this.selectedNamespaces = selectedNamespaces;
        this.isExcluded = isExcluded;
    }

    /**
     * @param backupNamespace the Backup's namespace
     * @param existing lists the cluster's namespaces; called only for patterns and label selectors
     */
    static NamespaceScope of(Source source, String backupNamespace, Supplier<Stream<Namespace>> existing) {
        List<String> exclusions = Objects.requireNonNullElse(source.excludedNamespaces(), List.of());
        Predicate<String> excluded = NamespacePatterns.matcher(exclusions);
        if (source.cluster()) {
            return new NamespaceScope(List.of(), true, null, exclusions.isEmpty() ? null : excluded);
        }
        List<String> items = source.namespaces() != null && !source.namespaces().isEmpty()
                ? source.namespaces()
                : List.of(source.namespaceSelector() == null ? backupNamespace : "*");
        List<String> names = items.stream()
                .filter(item -> !NamespacePatterns.isPattern(item) && !excluded.test(item))
                .toList();
        boolean hasPattern = items.stream().anyMatch(NamespacePatterns::isPattern);
        if (!hasPattern && source.namespaceSelector() == null) {
            return new NamespaceScope(names, false, Set.copyOf(names), null);
        }
        Predicate<String> included = NamespacePatterns.matcher(items).and(excluded.negate());
        Set<String> found = new HashSet<>();
        Set<String> selected = new HashSet<>();
        existing.get()
                .filter(each -> !each.isMarkedForDeletion())
                .map(Namespace::getMetadata)
                .forEach(each -> {
                    found.add(each.getName());
                    if (included.test(each.getName())
                            && (source.namespaceSelector() == null
                                    || LabelSelectors.matches(source.namespaceSelector(), each.getLabels()))) {
                        selected.add(each.getName());
                    }
                });
        for (String name : names) {
            if (!found.contains(name)) {
                throw namespaceNotFoundException(name);
            }
        }
        return new NamespaceScope(
                names.stream().filter(selected::contains).toList(), hasPattern && !selected.isEmpty(), selected, null);
    }

    static BackupException namespaceNotFoundException(String namespace) {
        return new BackupException(
                "NamespaceNotFound",
                "cannot back up namespace " + namespace + ": it does not exist or is being deleted");
    }

    /** Returns the selected namespaces that the source names without a pattern. */
    List<String> explicitNames() {
        return explicitNames;
    }

    /** Returns whether objects are listed in all namespaces and then filtered, instead of in each named one. */
    boolean isClusterWide() {
        return clusterWide;
    }

    boolean isAllNamespaces() {
        return selectedNamespaces == null && isExcluded == null;
    }

    boolean isEmpty() {
        return selectedNamespaces != null && selectedNamespaces.isEmpty();
    }

    boolean contains(String namespace) {
        return (selectedNamespaces == null || selectedNamespaces.contains(namespace))
                && (isExcluded == null || !isExcluded.test(namespace));
    }
}

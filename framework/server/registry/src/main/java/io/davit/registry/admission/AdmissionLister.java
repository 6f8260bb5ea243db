package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Gives admission plugins read access to cached objects. */
public record AdmissionLister(Catalog catalog) {

    /** A cluster-scoped object; null when there is none. */
    @Nullable
    ObjectNode find(GroupVersionResource resource, String name) {
        return find(resource, "", name);
    }

    /** An object; null when there is none. */
    @Nullable
    ObjectNode find(GroupVersionResource resource, String namespace, String name) {
        CachedObject cached = catalog.get(resource, namespace, name);
        return cached == null ? null : cached.tree();
    }

    /** The labels of a cluster-scoped object; null when there is none. */
    @Nullable
    Map<String, String> findLabels(GroupVersionResource resource, String name) {
        CachedObject cached = catalog.get(resource, "", name);
        return cached == null ? null : cached.labels();
    }

    List<ObjectNode> list(GroupVersionResource resource) {
        ServedVersion servedVersion = catalog.find(resource);
        return servedVersion == null
                ? List.of()
                : servedVersion.storage().cache().list(servedVersion.storage().prefix()).objects().stream()
                        .map(CachedObject::tree)
                        .toList();
    }

    /** Returns the objects in a namespace. */
    List<ObjectNode> listInNamespace(GroupVersionResource resource, String namespace) {
        ServedVersion servedVersion = catalog.find(resource);
        return servedVersion == null
                ? List.of()
                : servedVersion.storage().cache().list(servedVersion.storage().keyPrefix(namespace)).objects().stream()
                        .map(CachedObject::tree)
                        .toList();
    }

    /** Returns the objects in a namespace, each parsed lazily. */
    List<Supplier<ObjectNode>> listLazily(GroupVersionResource resource, String namespace) {
        ServedVersion servedVersion = catalog.find(resource);
        return servedVersion == null
                ? List.of()
                : servedVersion.storage().cache().list(servedVersion.storage().keyPrefix(namespace)).objects().stream()
                        .<Supplier<ObjectNode>>map(object -> object::tree)
                        .toList();
    }

    /** Returns the newest object that is marked as default, breaking ties by name. */
    @Nullable
    ObjectNode findNewestDefault(GroupVersionResource resource, Predicate<ObjectNode> isDefault) {
        return list(resource).stream()
                .filter(isDefault)
                .min(Comparator.comparing((ObjectNode each) ->
                                each.path("metadata").path("creationTimestamp").asString(""))
                        .reversed()
                        .thenComparing(
                                each -> each.path("metadata").path("name").asString("")))
                .orElse(null);
    }

    /** Returns a predicate that tests whether an annotation is {@code true}. */
    static Predicate<ObjectNode> hasTrueAnnotation(String annotation) {
        return object -> object.path("metadata")
                .path("annotations")
                .path(annotation)
                .asString("")
                .equals("true");
    }
}

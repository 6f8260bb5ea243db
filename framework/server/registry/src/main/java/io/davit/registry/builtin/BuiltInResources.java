package io.davit.registry.builtin;

import io.davit.builtin.BuiltInKinds;
import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.GroupResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.storage.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Registers the built-in kinds in the catalog. All versions and groups of a resource with the same plural share their
 * storage.
 */
public final class BuiltInResources {

    private static final String KEY_PREFIX = "/registry/";

    private BuiltInResources() {}

    /**
     * @param strategies strategies that override those of the kinds
     */
    public static void register(
            BuiltInKinds kinds, Map<GroupResource, Strategy> strategies, Store store, Catalog catalog) {
        Map<String, StoredResource> storedResources = new HashMap<>();
        catalog.update(all -> {
            for (BuiltInKind kind : kinds.all()) {
                ResourceDefinition definition = kind.definition();
                StoredResource storedResource = storedResources.computeIfAbsent(
                        definition.plural(),
                        plural -> new StoredResource(
                                store,
                                catalog.memory(),
                                definition.groupResource(),
                                KEY_PREFIX + plural + "/",
                                definition.namespaced()));
                Strategy strategy = strategies.getOrDefault(definition.groupResource(), kind.strategy());
                BuiltInVersionCodec codec = new BuiltInVersionCodec(
                        kind, storageVersion(kind, kinds), otherVersions(kind, kinds), strategy);
                all.put(definition.resource(), new ServedVersion(storedResource, definition, codec));
            }
            return all;
        });
    }

    /** Returns the storage version of a resource. */
    private static ResourceDefinition storageVersion(BuiltInKind kind, BuiltInKinds kinds) {
        ResourceDefinition stored = kinds.findResourceDefinition(kind.storageVersion());
        return stored == null ? kind.definition() : stored;
    }

    private static List<BuiltInKind> otherVersions(BuiltInKind kind, BuiltInKinds kinds) {
        GroupResource resource = kind.definition().groupResource();
        return kinds.all().stream()
                .filter(other ->
                        other != kind && other.definition().groupResource().equals(resource))
                .toList();
    }
}

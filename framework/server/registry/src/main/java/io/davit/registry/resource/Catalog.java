package io.davit.registry.resource;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.watchcache.CachedObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The currently served resources. Readers see a consistent snapshot, which each change replaces. */
public final class Catalog {

    private volatile Snapshot snapshot = new Snapshot(Map.of(), 0);
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final ObjectMemory memory = new ObjectMemory();

    /** Returns the memory that the objects of all resources take. */
    public ObjectMemory memory() {
        return memory;
    }

    public @Nullable ServedVersion find(GroupVersionResource resource) {
        return snapshot.versionsByResource.get(resource);
    }

    /** Returns the served version of a resource that every cluster has. */
    public ServedVersion require(GroupVersionResource resource) {
        ServedVersion servedVersion = find(resource);
        if (servedVersion == null) {
            throw new IllegalStateException(resource + " is not served");
        }
        return servedVersion;
    }

    /**
     * Returns a cached object, or null if it does not exist.
     *
     * @param namespace empty for cluster-scoped objects
     */
    public @Nullable CachedObject get(GroupVersionResource resource, String namespace, String name) {
        ServedVersion servedVersion = find(resource);
        return servedVersion == null
                ? null
                : servedVersion.storage().cache().get(servedVersion.storage().key(namespace, name));
    }

    public @Nullable ServedVersion find(GroupVersionKind kind) {
        for (ServedVersion servedVersion : snapshot.versionsByResource.values()) {
            if (servedVersion.definition().kind().equals(kind)) {
                return servedVersion;
            }
        }
        return null;
    }

    /** Returns any served version of a resource, or null if there is none. */
    public @Nullable ServedVersion findAnyVersion(String group, String resource) {
        for (ServedVersion servedVersion : snapshot.versionsByResource.values()) {
            if (servedVersion.groupResource().group().equals(group)
                    && servedVersion.groupResource().resource().equals(resource)) {
                return servedVersion;
            }
        }
        return null;
    }

    public Collection<ServedVersion> all() {
        return snapshot.versionsByResource.values();
    }

    public List<ResourceDefinition> definitions() {
        return snapshot.versionsByResource.values().stream()
                .map(ServedVersion::definition)
                .toList();
    }

    public boolean serves(GroupVersion groupVersion) {
        return snapshot.versionsByResource.keySet().stream()
                .anyMatch(r -> r.groupVersion().equals(groupVersion));
    }

    /** Returns a counter that increases with every change, for invalidating derived data. */
    public long generation() {
        return snapshot.generation;
    }

    /** Registers a listener that is called after each change, on the thread that made it. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /** Replaces the served resources. The function receives a mutable copy. */
    public synchronized void update(UnaryOperator<Map<GroupVersionResource, ServedVersion>> edit) {
        Map<GroupVersionResource, ServedVersion> next = edit.apply(new LinkedHashMap<>(snapshot.versionsByResource));
        snapshot = new Snapshot(java.util.Collections.unmodifiableMap(next), snapshot.generation + 1);
        new ArrayList<>(listeners).forEach(Runnable::run);
    }

    private record Snapshot(Map<GroupVersionResource, ServedVersion> versionsByResource, long generation) {}
}

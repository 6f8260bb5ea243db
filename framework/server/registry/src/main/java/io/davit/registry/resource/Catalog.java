package io.davit.registry.resource;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.registry.cache.CachedObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Everything that is served right now. Readers see one consistent image; a change replaces it. */
public final class Catalog {

    private volatile Image image = new Image(Map.of(), 0);
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public @Nullable ServedVersion find(GroupVersionResource resource) {
        return image.all.get(resource);
    }

    /** What serves a resource that every cluster has. */
    public ServedVersion require(GroupVersionResource resource) {
        ServedVersion served = find(resource);
        if (served == null) {
            throw new IllegalStateException(resource + " is not served");
        }
        return served;
    }

    /**
     * An object, from memory; null when there is none.
     *
     * @param namespace empty for what is in none
     */
    public @Nullable CachedObject get(GroupVersionResource resource, String namespace, String name) {
        ServedVersion served = find(resource);
        return served == null
                ? null
                : served.stored().cache().get(served.stored().key(namespace, name));
    }

    public @Nullable ServedVersion find(GroupVersionKind kind) {
        for (ServedVersion served : image.all.values()) {
            if (served.definition().kind().equals(kind)) {
                return served;
            }
        }
        return null;
    }

    /** What is served for a resource in some version; null when nothing is. */
    public @Nullable ServedVersion any(String group, String resource) {
        for (ServedVersion served : image.all.values()) {
            if (served.groupResource().group().equals(group)
                    && served.groupResource().resource().equals(resource)) {
                return served;
            }
        }
        return null;
    }

    public Collection<ServedVersion> all() {
        return image.all.values();
    }

    public List<ResourceDefinition> definitions() {
        return image.all.values().stream().map(ServedVersion::definition).toList();
    }

    public boolean serves(GroupVersion groupVersion) {
        return image.all.keySet().stream().anyMatch(r -> r.groupVersion().equals(groupVersion));
    }

    /** Grows with every change; tells whether what was derived from the catalog is still true. */
    public long generation() {
        return image.generation;
    }

    /** Is called after each change, by the thread that made it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Replaces what is served; the operator gets a copy it may change. */
    public synchronized void change(UnaryOperator<Map<GroupVersionResource, ServedVersion>> edit) {
        Map<GroupVersionResource, ServedVersion> next = edit.apply(new LinkedHashMap<>(image.all));
        image = new Image(java.util.Collections.unmodifiableMap(next), image.generation + 1);
        new ArrayList<>(listeners).forEach(Runnable::run);
    }

    private record Image(Map<GroupVersionResource, ServedVersion> all, long generation) {}
}

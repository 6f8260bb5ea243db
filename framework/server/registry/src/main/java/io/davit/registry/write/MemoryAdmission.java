package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.registry.memory.MemoryLimits;
import io.davit.registry.memory.MemoryLimits.Priority;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import io.davit.registry.watchcache.WatchCache;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the {@link MemoryLimits} to writes. One that needs no more memory always passes. */
final class MemoryAdmission {

    private static final GroupResource LEASES = new GroupResource("coordination.k8s.io", "leases");

    /** The growth up to which an update or a new Lease is minor. */
    private static final int MAX_MINOR_BYTES = 4 * 1024;

    /** The part of a limit that may be written before all caches must have been loaded, and so counted. */
    private static final int UNCOUNTED_DIVISOR = 64;

    private final Catalog catalog;
    private final AtomicLong writtenBytes = new AtomicLong();
    private volatile long countedGeneration = -1;

    MemoryAdmission(Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Runs a write if its value fits.
     *
     * @param current the object that the value replaces; null for a create
     */
    <T> T admit(ResourceTarget target, Caller caller, @Nullable CachedObject current, byte[] value, Supplier<T> write) {
        ObjectMemory memory = catalog.memory();
        if (memory.limits().equals(MemoryLimits.NONE)) {
            return write.get();
        }
        StoredResource storage = target.servedVersion().storage();
        WatchCache cache = storage.cache();
        String namespace = storage.namespaceOf(target.key());
        long growth = value.length
                - (current == null ? 0 : StoredJson.lengthWithoutRevision(current.size(), current.revision()));
        countAllCachesIfDue(memory.limits(), growth);
        if (current != null && !memory.hasRoomIn(namespace)) {
            growth = Math.max(growth, cache.compressedGrowth(current, value));
            if (growth <= 0) {
                return write.get();
            }
        }
        boolean minor = growth <= MAX_MINOR_BYTES
                && (current != null || target.groupResource().equals(LEASES));
        Priority priority = new Priority(minor, caller.groups().contains(Caller.OWN_OPERATORS_GROUP));
        Runnable release =
                memory.reserve(target.groupResource(), namespace, target.name(), Math.max(0, growth), priority);
        try {
            return write.get();
        } finally {
            release.run();
        }
    }

    /** Caches are loaded on first use, and the first writes after a start should not wait for all of them. */
    private void countAllCachesIfDue(MemoryLimits limits, long growth) {
        long generation = catalog.generation();
        long limit = limits.namespace() > 0 ? limits.namespace() : limits.total();
        if (growth > 0
                && generation != countedGeneration
                && writtenBytes.addAndGet(growth) > limit / UNCOUNTED_DIVISOR) {
            catalog.all().stream()
                    .filter(version -> version.definition().supportsVerb("list"))
                    .forEach(version -> version.storage().cache());
            countedGeneration = generation;
        }
    }
}

package io.davit.admission.known;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a cache within a memory budget by evicting its largest collection: the objects of one kind in one namespace. A
 * tenant who fills a namespace therefore affects only the policies that read from it. The sizes of evicted objects are
 * still tracked, to tell when they fit again.
 */
public final class CacheBudget {

    private static final Logger LOG = LoggerFactory.getLogger(CacheBudget.class);

    /** What this class and an informer hold for each object, even an evicted one, apart from its name. */
    private static final int OVERHEAD_BYTES_PER_OBJECT = 600;

    private final KnownObjects knownObjects;
    private final long maxBytes;
    private final Map<RequiredObjects, MemoryUsage> usageByCollection = new HashMap<>();
    private final Set<GroupVersionKind> untrackedKinds = new HashSet<>();
    private long cachedBytes;
    private long trackingBytes;

    private record Entry(String version, long bytes) {}

    private static final class MemoryUsage {
        final Map<String, Entry> entries = new HashMap<>();
        long bytes;
        long trackingBytes;
        boolean cached = true;
    }

    /** @param maxBytes in bytes */
    public CacheBudget(KnownObjects knownObjects, long maxBytes) {
        this.knownObjects = knownObjects;
        this.maxBytes = maxBytes;
    }

    /** Returns the estimated heap usage. */
    public synchronized long estimatedBytes() {
        return cachedBytes + trackingBytes;
    }

    public synchronized void put(ObjectNode object) {
        RequiredObjects collection = collectionOf(object);
        if (untrackedKinds.contains(collection.kind())) {
            return;
        }
        MemoryUsage usage = usageByCollection.computeIfAbsent(collection, any -> new MemoryUsage());
        Meta meta = Meta.of(object);
        Entry entry = new Entry(meta.resourceVersion(), estimateSize(object));
        updateUsage(usage, meta.name(), usage.entries.put(meta.name(), entry), -1);
        updateUsage(usage, meta.name(), entry, 1);
        if (usage.cached) {
            knownObjects.put(object);
        }
        if (trackingBytes > maxBytes / 2) {
            stopTrackingLargestKind();
        }
        while (estimatedBytes() > maxBytes) {
            evictLargest();
        }
    }

    public synchronized void remove(ObjectNode object) {
        RequiredObjects collection = collectionOf(object);
        MemoryUsage usage = usageByCollection.get(collection);
        if (usage != null) {
            String name = Meta.of(object).name();
            updateUsage(usage, name, usage.entries.remove(name), -1);
            knownObjects.remove(object);
            if (usage.entries.isEmpty()) {
                usageByCollection.remove(collection);
                knownObjects.markRestored(collection);
            }
        }
    }

    private void updateUsage(MemoryUsage usage, String name, @Nullable Entry entry, long sign) {
        if (entry != null) {
            long tracking = sign * (OVERHEAD_BYTES_PER_OBJECT + 2L * name.length());
            usage.bytes += sign * entry.bytes();
            usage.trackingBytes += tracking;
            trackingBytes += tracking;
            cachedBytes += usage.cached ? sign * entry.bytes() : 0;
        }
    }

    private void evictLargest() {
        Map.Entry<RequiredObjects, MemoryUsage> largest = usageByCollection.entrySet().stream()
                .filter(each -> each.getValue().cached)
                .max(Comparator.comparingLong(each -> each.getValue().bytes))
                .orElseThrow();
        largest.getValue().cached = false;
        cachedBytes -= largest.getValue().bytes;
        evict(largest.getKey());
    }

    private void stopTrackingLargestKind() {
        Map<GroupVersionKind, Long> kinds = new HashMap<>();
        usageByCollection.forEach(
                (collection, usage) -> kinds.merge(collection.kind(), usage.trackingBytes, Long::sum));
        GroupVersionKind kind =
                Collections.max(kinds.entrySet(), Map.Entry.comparingByValue()).getKey();
        untrackedKinds.add(kind);
        evict(new RequiredObjects(kind, ""));
        removeCollections(collection -> collection.kind().equals(kind));
    }

    private void evict(RequiredObjects objects) {
        knownObjects.evict(objects);
        LOG.warn(
                "The {}{} ({} MiB), so the policies that read them fail",
                objects,
                KnownObjects.OVER_BUDGET,
                maxBytes >> 20);
    }

    /** Returns the kinds with so many objects that not even their names fit. The caller must stop watching them. */
    public synchronized Set<GroupVersionKind> untrackedKinds() {
        return Set.copyOf(untrackedKinds);
    }

    /** Accepts an untracked kind again. It remains unavailable until it has {@linkplain #markSynced synced}. */
    public synchronized void resumeTracking(GroupVersionKind kind) {
        untrackedKinds.remove(kind);
    }

    /** Records that all required objects of a kind have been put. */
    public synchronized void markSynced(GroupVersionKind kind) {
        RequiredObjects all = new RequiredObjects(kind, "");
        if (!untrackedKinds.contains(kind) && isFullyCached(all)) {
            knownObjects.markRestored(all);
        }
    }

    /** Removes collections that are no longer needed. */
    public synchronized void removeCollections(Predicate<RequiredObjects> selected) {
        for (RequiredObjects each :
                usageByCollection.keySet().stream().filter(selected).toList()) {
            MemoryUsage usage = Objects.requireNonNull(usageByCollection.remove(each));
            trackingBytes -= usage.trackingBytes;
            cachedBytes -= usage.cached ? usage.bytes : 0;
            knownObjects.in(each.kind(), each.namespace()).forEach(knownObjects::remove);
            if (!each.namespace().isEmpty() || !untrackedKinds.contains(each.kind())) {
                knownObjects.markRestored(each);
            }
        }
    }

    /**
     * Reloads the evicted collections that fit again. One that changes meanwhile may need another call.
     *
     * @param lister passes the objects of a collection to an action
     */
    public void reloadEvicted(BiConsumer<RequiredObjects, Consumer<ObjectNode>> lister) {
        for (RequiredObjects each : List.copyOf(knownObjects.evicted())) {
            if (tryReserveMemory(each)) {
                lister.accept(each, this::putIfResourceVersionMatches);
                finishReload(each);
            }
        }
    }

    /** Leaves a tenth of the budget free, so that the next write does not evict the collection again. */
    private synchronized boolean tryReserveMemory(RequiredObjects collection) {
        MemoryUsage usage = usageByCollection.get(collection);
        if (usage != null && !usage.cached && estimatedBytes() + usage.bytes <= maxBytes - maxBytes / 10) {
            usage.cached = true;
            cachedBytes += usage.bytes;
        }
        return usage != null && usage.cached;
    }

    /** Any other version is either outdated or still to be reported by the watch. */
    private synchronized void putIfResourceVersionMatches(ObjectNode object) {
        MemoryUsage usage = usageByCollection.get(collectionOf(object));
        Entry entry = usage == null || !usage.cached
                ? null
                : usage.entries.get(Meta.of(object).name());
        if (entry != null && entry.version().equals(Meta.of(object).resourceVersion())) {
            knownObjects.put(object);
        }
    }

    private synchronized void finishReload(RequiredObjects collection) {
        if (usageByCollection.containsKey(collection) && isFullyCached(collection)) {
            knownObjects.markRestored(collection);
            LOG.info("The {} are cached again", collection);
        }
    }

    private boolean isFullyCached(RequiredObjects collection) {
        MemoryUsage usage = usageByCollection.get(collection);
        return usage == null
                || usage.entries.size()
                        == knownObjects
                                .in(collection.kind(), collection.namespace())
                                .size();
    }

    private static RequiredObjects collectionOf(ObjectNode object) {
        return new RequiredObjects(Manifest.kindOf(object), Meta.of(object).namespace());
    }

    /** Estimates the heap size of a tree, which for small values is many times that of its JSON. */
    private static long estimateSize(JsonNode node) {
        if (node.isString()) {
            String text = node.stringValue();
            return 64 + text.length() * (text.chars().allMatch(each -> each <= 0xFF) ? 1L : 2L);
        }
        long size = node.isObject() ? 160 : node.isArray() ? 104 : 24;
        for (String name : node.propertyNames()) {
            size += 64 + name.length();
        }
        for (JsonNode child : node) {
            size += estimateSize(child);
        }
        return size;
    }
}

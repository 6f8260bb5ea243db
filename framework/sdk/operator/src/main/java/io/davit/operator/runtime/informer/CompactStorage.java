package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.CachedJson;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.RecentObjects;
import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Holds the objects of a large cache as compressed JSON, and decodes them on use. A decoded object is reused until
 * it is garbage collected, because a reconciliation reads each of its objects several times. A stronger reference would
 * promote it to the old generation, which only a full GC reclaims. Only an object that has just changed gets one, and is
 * not compressed while it is among the {@link RecentObjects}.
 */
final class CompactStorage<T extends HasMetadata> implements Storage<T> {

    /** The size below which a cache is not compressed. */
    static final int MIN_OBJECTS_FOR_COMPRESSION = 100;

    private final ApiClient api;
    private final Class<T> type;
    private final String fieldManager;
    private final JsonCompressor compressor = new JsonCompressor();
    private volatile boolean compressionDisabled;

    /** @param fieldManager the field manager whose applied fields are digested; empty for none */
    CompactStorage(ApiClient api, Class<T> type, String fieldManager) {
        this.fieldManager = fieldManager;
        this.api = api;
        this.type = type;
    }

    @Override
    public void disableCompression() {
        compressionDisabled = true;
    }

    @Override
    public Supplier<T> store(T object, ByteBuffer json, int cachedCount) {
        if (shouldStoreUncompressed(object, cachedCount)) {
            return () -> object;
        }
        return new Entry(object, compressor.compress(CachedJson.withoutManagedFields(api, json)));
    }

    @Override
    public Optional<Supplier<T>> storeWithLazyTransform(T object, ByteBuffer json, int cachedCount) {
        if (fieldManager.isEmpty() || shouldStoreUncompressed(object, cachedCount)) {
            return Optional.empty();
        }
        return Optional.of(new DeferredEntry(compressor.compress(copyOf(json))));
    }

    @Override
    public Supplier<T> storeChanged(T object, ByteBuffer json, int cachedCount) {
        if (shouldStoreUncompressed(object, cachedCount)) {
            return () -> object;
        }
        RecentEntry entry = new RecentEntry(object, copyOf(json));
        api.recentObjects().put(this, object.getMetadata().getUid(), entry, json.remaining());
        return entry;
    }

    private static byte[] copyOf(ByteBuffer json) {
        byte[] copy = new byte[json.remaining()];
        json.get(json.position(), copy);
        return copy;
    }

    private boolean shouldStoreUncompressed(T object, int cachedCount) {
        return compressionDisabled
                || cachedCount < MIN_OBJECTS_FOR_COMPRESSION
                || Unreadable.findMarker(object).isPresent();
    }

    @Override
    public long firstPageSize() {
        return compressionDisabled ? Storage.super.firstPageSize() : SMALL_PAGE_SIZE;
    }

    @Override
    public void close() {
        compressionDisabled = true; // recent objects are evicted later
        compressor.close();
    }

    /** Holds the JSON with its managed fields, and becomes an {@link Entry} on first use. */
    private final class DeferredEntry implements Supplier<T> {
        private volatile Supplier<T> delegate;

        DeferredEntry(byte[] compressed) {
            delegate = () -> {
                byte[] json = compressor.decompress(compressed);
                T object = CachedJson.decodeAndDigest(api, json, type, fieldManager);
                delegate = store(object, ByteBuffer.wrap(json), MIN_OBJECTS_FOR_COMPRESSION);
                return object;
            };
        }

        @Override
        public T get() {
            return delegate.get();
        }
    }

    /** Holds an object and its JSON, and becomes an {@link Entry} when it is evicted. */
    private final class RecentEntry implements Supplier<T>, RecentObjects.Item {
        private volatile Supplier<T> delegate;
        private byte[] json;

        RecentEntry(T object, byte[] json) {
            this.delegate = () -> object;
            this.json = json;
        }

        @Override
        public T get() {
            return delegate.get();
        }

        @Override
        public void evict() {
            delegate = store(get(), ByteBuffer.wrap(json), MIN_OBJECTS_FOR_COMPRESSION);
            json = new byte[0];
        }
    }

    private final class Entry implements Supplier<T> {

        private final byte[] compressed;
        private final long appliedDigest;
        private final List<String> otherAppliers;
        private final StatusManagers statusManagers;
        private volatile WeakReference<T> decoded;

        Entry(T object, byte[] compressed) {
            this.compressed = compressed;
            this.appliedDigest = object.getMetadata() instanceof ObservedMeta meta ? meta.appliedDigest() : 0;
            this.otherAppliers = ObservedMeta.otherAppliersOf(object);
            this.statusManagers = StatusManagers.of(object);
            this.decoded = new WeakReference<>(object);
        }

        @Override
        public T get() {
            T object = decoded.get();
            if (object == null) {
                object = CachedJson.decode(
                        api, compressor.decompress(compressed), type, appliedDigest, otherAppliers, statusManagers);
                decoded = new WeakReference<>(object);
            }
            return object;
        }
    }
}

package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.CachedJson;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the objects of a large cache as compressed JSON, and decodes them on use. The most recently stored or decoded
 * ones also stay decoded, because a reconciliation reads each of its objects several times.
 */
final class CompactStorage<T extends HasMetadata> implements Storage<T> {

    /** The size below which a cache is not compressed, and the number of compressed objects that stay decoded. */
    static final int DECODED_CACHE_SIZE = 100;

    private final ApiClient api;
    private final Class<T> type;
    private final String fieldManager;
    private final JsonCompressor compressor = new JsonCompressor();
    private final Queue<Entry> recentlyDecoded = new ArrayDeque<>();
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
        Entry entry = new Entry(
                compressor.compress(CachedJson.withoutManagedFields(json)),
                object.getMetadata() instanceof ObservedMeta meta ? meta.appliedDigest() : 0);
        cacheDecoded(entry, object);
        return entry;
    }

    @Override
    public Optional<Supplier<T>> storeDeferred(T object, ByteBuffer json, int cachedCount) {
        if (fieldManager.isEmpty() || shouldStoreUncompressed(object, cachedCount)) {
            return Optional.empty();
        }
        byte[] source = new byte[json.remaining()];
        json.get(json.position(), source);
        return Optional.of(new DeferredEntry(compressor.compress(source)));
    }

    private boolean shouldStoreUncompressed(T object, int cachedCount) {
        return compressionDisabled
                || cachedCount < DECODED_CACHE_SIZE
                || Unreadable.findMarker(object).isPresent();
    }

    @Override
    public long firstPageSize() {
        return compressionDisabled ? Storage.super.firstPageSize() : SMALL_PAGE_SIZE;
    }

    @Override
    public void close() {
        compressor.close();
    }

    private synchronized void cacheDecoded(Entry entry, T object) {
        entry.decoded = object;
        recentlyDecoded.add(entry);
        if (recentlyDecoded.size() > DECODED_CACHE_SIZE) {
            recentlyDecoded.remove().decoded = null;
        }
    }

    /** Holds the JSON with its managed fields, and becomes an {@link Entry} on first use. */
    private final class DeferredEntry implements Supplier<T> {
        private volatile Supplier<T> delegate;

        DeferredEntry(byte[] compressed) {
            delegate = () -> {
                byte[] json = compressor.decompress(compressed);
                T object = CachedJson.decodeAndDigest(api, json, type, fieldManager);
                delegate = store(object, ByteBuffer.wrap(json), DECODED_CACHE_SIZE);
                return object;
            };
        }

        @Override
        public T get() {
            return delegate.get();
        }
    }

    private final class Entry implements Supplier<T> {

        private final byte[] compressed;
        private final long appliedDigest;
        private volatile @Nullable T decoded;

        Entry(byte[] compressed, long appliedDigest) {
            this.compressed = compressed;
            this.appliedDigest = appliedDigest;
        }

        @Override
        public T get() {
            T object = decoded;
            if (object == null) {
                object = CachedJson.decode(api, compressor.decompress(compressed), type, appliedDigest);
                cacheDecoded(this, object);
            }
            return object;
        }
    }
}

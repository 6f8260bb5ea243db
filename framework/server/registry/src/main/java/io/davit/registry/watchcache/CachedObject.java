package io.davit.registry.watchcache;

import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.StoreException;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.ObjectNode;

/**
 * One revision of an object: its key, revision and serialized JSON. The values that selectors need are parsed lazily.
 */
public final class CachedObject {

    /** The first letter of {@code k8s:enc:}. */
    private static final byte ENCRYPTED_FIRST_BYTE = 'k';

    /** This instance, its key, its place in the cache, and the values that are derived from it. */
    private static final int OVERHEAD_BYTES = 512;

    /** An object that compresses better still costs disk space, and time and memory whenever it is read. */
    private static final int MAX_COMPRESSION_RATIO = 16;

    /** The sizes beyond which derived values exceed the overhead by so much that the garbage collector may drop them. */
    private static final int MAX_SMALL_OBJECT_BYTES = 16 * 1024;

    private static final int MAX_RETAINED_LABELS = 32;

    private final String key;
    private final long revision;
    private final long createRevision;

    /** The JSON, compressed if there is a dictionary. */
    private final byte[] bytes;

    private final @Nullable CompressionDictionary dictionary;
    private final int size;
    private final int metadataOffset;

    /** The error to throw if the stored value is unreadable. */
    private final @Nullable StoreException readError;

    private volatile @Nullable Supplier<@Nullable Map<String, String>> labels;
    private volatile @Nullable Supplier<@Nullable Rendering> lastRendering;
    private volatile @Nullable ObjectView servedAsStoredView;
    private volatile @Nullable Supplier<@Nullable MemoizedValue> memoizedValue;

    /** Creates an instance from a store entry. */
    static CachedObject of(Entry entry) {
        StoreException unreadable = entry.unreadable() == null ? errorIfEncrypted(entry) : entry.unreadable();
        byte[] stored = unreadable == null ? StoredJson.normalize(Unicode.json(entry.value())) : null;
        if (stored == null) {
            StoreException error = unreadable != null
                    ? unreadable
                    : new StoreException(
                            "the value of " + Json.quote(entry.key()) + " is not a Kubernetes object in JSON");
            return new CachedObject(entry.key(), new byte[0], entry.createRevision(), entry.modRevision(), error);
        }
        byte[] json = StoredJson.withRevision(stored, entry.modRevision());
        return new CachedObject(entry.key(), json, entry.createRevision(), entry.modRevision());
    }

    /** Returns the error for an encrypted value that cannot be decrypted because encryption is not configured. */
    private static @Nullable StoreException errorIfEncrypted(Entry entry) {
        byte[] value = entry.value();
        return value.length > 0 && value[0] == ENCRYPTED_FIRST_BYTE
                ? new StoreException("unable to transform key " + Json.quote(entry.key())
                        + ": it is encrypted, and the server was started without --encryption-provider-config")
                : null;
    }

    /** Returns the current state from a failed compare-and-set, or null if the key was deleted. */
    public static @Nullable CachedObject of(Outcome.Stale stale) {
        Entry current = stale.current();
        return current == null ? null : of(current);
    }

    private CachedObject(String key, byte[] json, long createRevision, long revision) {
        this(key, json, createRevision, revision, null);
    }

    private CachedObject(
            String key, byte[] json, long createRevision, long revision, @Nullable StoreException readError) {
        this.readError = readError;
        this.key = key;
        this.bytes = json;
        this.dictionary = null;
        this.size = json.length;
        this.metadataOffset = readError == null ? StoredJson.metadataOffset(json) : 0;
        this.revision = revision;
        this.createRevision = createRevision;
    }

    private CachedObject(CachedObject plain, byte[] compressed, CompressionDictionary dictionary) {
        this.readError = null;
        this.key = plain.key;
        this.bytes = compressed;
        this.dictionary = dictionary;
        this.size = plain.size;
        this.metadataOffset = plain.metadataOffset;
        this.revision = plain.revision;
        this.createRevision = plain.createRevision;
    }

    /** Returns a compressed copy, or this instance if compression saves less than a tenth. */
    CachedObject compressWith(CompressionDictionary newDictionary) {
        byte[] compressed = newDictionary.compress(json());
        return compressed.length > size - size / 10 ? this : new CachedObject(this, compressed, newDictionary);
    }

    public String key() {
        return key;
    }

    /**
     * Returns the JSON in the storage version, including the resourceVersion. The array must not be modified. In a
     * large cache, each call decompresses it.
     *
     * @throws StoreException if the value is encrypted and cannot be read
     */
    public byte[] json() {
        requireReadable();
        return dictionary == null ? bytes : dictionary.decompress(bytes, size);
    }

    /** @throws StoreException if the value is unreadable */
    public void requireReadable() {
        if (readError != null) {
            throw readError;
        }
    }

    /** Returns whether the value is readable. If not, {@link #json()} throws. */
    public boolean isReadable() {
        return readError == null;
    }

    /** The length of {@link #json()}. */
    public int size() {
        return size;
    }

    /** Returns the bytes that this object counts toward the memory limits. */
    long footprint() {
        return OVERHEAD_BYTES + Math.max(bytes.length, size / MAX_COMPRESSION_RATIO);
    }

    int metadataOffset() {
        return metadataOffset;
    }

    public long revision() {
        return revision;
    }

    public long createRevision() {
        return createRevision;
    }

    public String name() {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    /** Returns this state as the result of a failed compare-and-set that expected no value. */
    public Outcome.Stale toStaleOutcome() {
        return new Outcome.Stale(new Entry(key, StoredJson.withoutRevision(json()), createRevision, revision));
    }

    /** Parses a new tree, which the caller may modify. */
    public ObjectNode tree() {
        return Json.parseObject(json());
    }

    public Map<String, String> labels() {
        Map<String, String> cached = valueOf(labels);
        if (cached == null) {
            cached = readLabels(json());
            labels = retain(cached, cached.size() > MAX_RETAINED_LABELS);
        }
        return cached;
    }

    /** Applies a function to the tree. The result is cached until a different function is passed. */
    @SuppressWarnings("unchecked") // the cached value was produced by this reader
    public <T> T readMemoized(Function<ObjectNode, T> reader) {
        MemoizedValue cached = valueOf(memoizedValue);
        if (cached == null || cached.reader != reader) {
            cached = new MemoizedValue(reader, reader.apply(tree()));
            memoizedValue = retain(cached, size > MAX_SMALL_OBJECT_BYTES);
        }
        return (T) cached.value;
    }

    /** Returns a copy with another resourceVersion, for a DELETED event. */
    CachedObject withRevision(long otherRevision) {
        byte[] other = StoredJson.withRevision(StoredJson.withoutRevision(json()), otherRevision);
        return new CachedObject(key, other, createRevision, otherRevision);
    }

    /** Returns the JSON as rendered by a view, cached per view. */
    byte[] renderWith(ObjectView view) {
        Rendering cached = valueOf(lastRendering);
        if (cached != null && cached.view == view) {
            return cached.json;
        }
        byte[] created = view.render(this);
        if (Arrays.equals(created, json())) {
            markServedAsStored(view);
        } else {
            lastRendering = retain(new Rendering(view, created), true);
        }
        return created;
    }

    /**
     * Returns whether a view is known to serve the stored bytes unchanged. Only the most recent such view is recorded.
     */
    public boolean isServedAsStored(ObjectView view) {
        return view.servesStoredBytes() || servedAsStoredView == view;
    }

    public void markServedAsStored(ObjectView view) {
        servedAsStoredView = view;
    }

    private static <T> Supplier<@Nullable T> retain(T value, boolean softly) {
        return softly ? new SoftReference<>(value)::get : () -> value;
    }

    private static <T> @Nullable T valueOf(@Nullable Supplier<@Nullable T> retained) {
        return retained == null ? null : retained.get();
    }

    private static Map<String, String> readLabels(byte[] json) {
        try (JsonParser parser = Json.mapper().createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean metadata = parser.currentName().equals("metadata");
                parser.nextToken();
                if (metadata) {
                    return readLabelsFromMetadata(parser);
                }
                parser.skipChildren();
            }
        }
        return Map.of();
    }

    private static Map<String, String> readLabelsFromMetadata(JsonParser parser) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            boolean labels = parser.currentName().equals("labels");
            parser.nextToken();
            if (labels) {
                return readMap(parser);
            }
            parser.skipChildren();
        }
        return Map.of();
    }

    private static Map<String, String> readMap(JsonParser parser) {
        Map<String, String> all = new HashMap<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            all.put(name, parser.getValueAsString(""));
        }
        return Map.copyOf(all);
    }

    private record Rendering(ObjectView view, byte[] json) {}

    private record MemoizedValue(Function<ObjectNode, ?> reader, Object value) {}
}

package io.davit.registry.cache;

import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.StoreException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.ObjectNode;

/**
 * One state of one object: its key, its revision and the bytes that are served. What selectors ask for is read from the bytes
 * when first needed.
 */
public final class CachedObject {

    /** The first letter of {@code k8s:enc:}. */
    private static final byte ENCRYPTED = 'k';

    private final String key;
    private final long revision;
    private final long createRevision;

    /** The JSON, compressed if there is a dictionary. */
    private final byte[] bytes;

    private final @Nullable Dictionary dictionary;
    private final int size;
    private final int metadataOffset;

    /** Why there are no bytes; whoever asks for them is told. */
    private final @Nullable StoreException unreadable;

    private volatile @Nullable Map<String, String> labels;
    private volatile @Nullable ServedVersion served;
    private volatile @Nullable ObjectView shownAsStored;
    private volatile @Nullable Reading reading;

    /** The state that a stored entry holds. */
    static CachedObject of(Entry entry) {
        StoreException unreadable = entry.unreadable() == null ? encrypted(entry) : entry.unreadable();
        if (unreadable != null) {
            return new CachedObject(entry.key(), new byte[0], entry.createRevision(), entry.modRevision(), unreadable);
        }
        byte[] json = StoredJson.withRevision(Unicode.json(entry.value()), entry.modRevision());
        return new CachedObject(entry.key(), json, entry.createRevision(), entry.modRevision());
    }

    /** Values are encrypted and nobody was told how to read them: then they are no JSON. */
    private static @Nullable StoreException encrypted(Entry entry) {
        byte[] value = entry.value();
        return value.length > 0 && value[0] == ENCRYPTED
                ? new StoreException("unable to transform key " + Json.quote(entry.key())
                        + ": it is encrypted, and the server was started without --encryption-provider-config")
                : null;
    }

    /** The state that a lost race has met; null when the key is gone. */
    public static @Nullable CachedObject of(Outcome.Stale stale) {
        Entry current = stale.current();
        return current == null ? null : of(current);
    }

    private CachedObject(String key, byte[] json, long createRevision, long revision) {
        this(key, json, createRevision, revision, null);
    }

    private CachedObject(
            String key, byte[] json, long createRevision, long revision, @Nullable StoreException unreadable) {
        this.unreadable = unreadable;
        this.key = key;
        this.bytes = json;
        this.dictionary = null;
        this.size = json.length;
        this.metadataOffset = unreadable == null ? StoredJson.metadataOffset(json) : 0;
        this.revision = revision;
        this.createRevision = createRevision;
    }

    private CachedObject(CachedObject plain, byte[] compressed, Dictionary dictionary) {
        this.unreadable = null;
        this.key = plain.key;
        this.bytes = compressed;
        this.dictionary = dictionary;
        this.size = plain.size;
        this.metadataOffset = plain.metadataOffset;
        this.revision = plain.revision;
        this.createRevision = plain.createRevision;
    }

    /** The same state in less memory; this one where that saves less than a tenth. */
    CachedObject compressedBy(Dictionary by) {
        byte[] compressed = by.compress(json());
        return compressed.length > size - size / 10 ? this : new CachedObject(this, compressed, by);
    }

    public String key() {
        return key;
    }

    /**
     * The bytes in the storage version, with the resourceVersion. Must not be changed. In a large cache each call decompresses them.
     *
     * @throws StoreException when they are encrypted, and cannot be read
     */
    public byte[] json() {
        requireReadable();
        return dictionary == null ? bytes : dictionary.decompress(bytes, size);
    }

    void requireReadable() {
        if (unreadable != null) {
            throw unreadable;
        }
    }

    /** Whether there are bytes; else whoever asks for them is told why not. */
    public boolean isReadable() {
        return unreadable == null;
    }

    /** The length of {@link #json()}. */
    public int size() {
        return size;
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

    /** This state as what a write that expected nothing would meet. */
    public Outcome.Stale asStale() {
        return new Outcome.Stale(new Entry(key, StoredJson.withoutRevision(json()), createRevision, revision));
    }

    /** A fresh tree, the caller's to change. */
    public ObjectNode tree() {
        return Json.parseObject(json());
    }

    public Map<String, String> labels() {
        Map<String, String> known = labels;
        if (known == null) {
            known = readLabels(json());
            labels = known;
        }
        return known;
    }

    /** What a reader makes of the tree, made once as long as the same reader asks. */
    @SuppressWarnings("unchecked") // only what this reader made is kept under it
    public <T> T read(Function<ObjectNode, T> reader) {
        Reading known = reading;
        if (known == null || known.reader != reader) {
            known = new Reading(reader, reader.apply(tree()));
            reading = known;
        }
        return (T) known.made;
    }

    /** The same state under another resourceVersion, as the event of its deletion shows it. */
    CachedObject at(long otherRevision) {
        byte[] other = StoredJson.withRevision(StoredJson.withoutRevision(json()), otherRevision);
        return new CachedObject(key, other, createRevision, otherRevision);
    }

    /** The bytes as a view shows them, made once per view. */
    byte[] servedBy(ObjectView view) {
        ServedVersion known = served;
        if (known != null && known.view == view) {
            return known.json;
        }
        byte[] made = view.render(this);
        if (Arrays.equals(made, json())) {
            setShownAsStored(view);
        } else {
            served = new ServedVersion(view, made);
        }
        return made;
    }

    /** Whether a view is known to show the stored bytes as they are; of the views that do, the last one is known. */
    public boolean isShownAsStored(ObjectView view) {
        return view.rendersStored() || shownAsStored == view;
    }

    public void setShownAsStored(ObjectView view) {
        shownAsStored = view;
    }

    private static Map<String, String> readLabels(byte[] json) {
        try (JsonParser parser = Json.mapper().createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean metadata = parser.currentName().equals("metadata");
                parser.nextToken();
                if (metadata) {
                    return labelsOfMetadata(parser);
                }
                parser.skipChildren();
            }
        }
        return Map.of();
    }

    private static Map<String, String> labelsOfMetadata(JsonParser parser) {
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

    private record ServedVersion(ObjectView view, byte[] json) {}

    private record Reading(Function<ObjectNode, ?> reader, Object made) {}
}

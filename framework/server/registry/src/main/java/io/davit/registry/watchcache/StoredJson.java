package io.davit.registry.watchcache;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between the stored and the served JSON of an object.
 *
 * <p>Stored JSON starts with {@code apiVersion}, {@code kind} and {@code metadata}, in that order, and has no
 * resourceVersion. To serve it, the store's revision is spliced in as the first metadata field, without parsing.
 */
public final class StoredJson {

    private static final byte[] METADATA_PREFIX = "\"metadata\":{".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MANAGED_FIELDS_PREFIX = "\"managedFields\":[".getBytes(StandardCharsets.US_ASCII);

    private StoredJson() {}

    /** Returns the tree in storage field order. Removes resourceVersion and selfLink from the argument. */
    public static ObjectNode inStorageOrder(ObjectNode object) {
        ObjectNode ordered = object.objectNode();
        for (String first : new String[] {"apiVersion", "kind", "metadata"}) {
            if (object.get(first) != null) {
                ordered.set(first, object.get(first));
            }
        }
        if (ordered.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("resourceVersion");
            metadata.remove("selfLink");
        }
        object.properties().forEach(field -> ordered.set(field.getKey(), field.getValue()));
        return ordered;
    }

    /** Inserts the resourceVersion into stored JSON. */
    public static byte[] withRevision(byte[] stored, long revision) {
        int at = metadataOffset(stored) + METADATA_PREFIX.length;
        boolean empty = stored[at] == '}';
        byte[] field =
                ("\"resourceVersion\":\"" + revision + (empty ? "\"" : "\",")).getBytes(StandardCharsets.US_ASCII);
        byte[] served = new byte[stored.length + field.length];
        System.arraycopy(stored, 0, served, 0, at);
        System.arraycopy(field, 0, served, at, field.length);
        System.arraycopy(stored, at, served, at + field.length, stored.length - at);
        return served;
    }

    /** Returns the length of the JSON before {@link #withRevision}, assuming that the metadata has other fields. */
    public static int lengthWithoutRevision(int servedLength, long revision) {
        return servedLength
                - "\"resourceVersion\":\"\",".length()
                - Long.toString(revision).length();
    }

    /** The inverse of {@link #withRevision}. */
    public static byte[] withoutRevision(byte[] served) {
        int at = metadataOffset(served) + METADATA_PREFIX.length;
        int end = at;
        while (served[end] != ',' && served[end] != '}') {
            end++;
        }
        int skip = served[end] == ',' ? end + 1 - at : end - at;
        byte[] stored = new byte[served.length - skip];
        System.arraycopy(served, 0, stored, 0, at);
        System.arraycopy(served, at + skip, stored, at, stored.length - at);
        return stored;
    }

    /** The value of {@code metadata}, without parsing. */
    public static byte[] extractMetadata(byte[] json) {
        int start = metadataOffset(json) + METADATA_PREFIX.length - 1;
        return Arrays.copyOfRange(json, start, endOfValue(json, start));
    }

    /** Returns the JSON with empty {@code metadata.managedFields}, which often make up half of an object. */
    public static byte[] withEmptyManagedFields(byte[] json) {
        for (int at = metadataOffset(json) + METADATA_PREFIX.length; json[at] != '}'; ) {
            int arrayStart = at + MANAGED_FIELDS_PREFIX.length;
            if (arrayStart < json.length
                    && Arrays.equals(json, at, arrayStart, MANAGED_FIELDS_PREFIX, 0, MANAGED_FIELDS_PREFIX.length)) {
                int closing = endOfValue(json, arrayStart - 1) - 1;
                byte[] rest = Arrays.copyOf(json, json.length - (closing - arrayStart));
                System.arraycopy(json, closing, rest, arrayStart, json.length - closing);
                return rest;
            }
            at = endOfValue(json, at);
        }
        return json;
    }

    /** Returns the offset after the object, array or string that starts here, or the next offset for any other byte. */
    private static int endOfValue(byte[] json, int start) {
        int end = start;
        int depth = 0;
        do {
            switch (json[end]) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case '"' -> end = indexOfClosingQuote(json, end);
                default -> {
                    // Other bytes are not delimiters.
                }
            }
            end++;
        } while (depth > 0);
        return end;
    }

    private static int indexOfClosingQuote(byte[] json, int opening) {
        int at = opening + 1;
        while (json[at] != '"') {
            at += json[at] == '\\' ? 2 : 1;
        }
        return at;
    }

    /** Returns the offset of {@code "metadata":}, which only apiVersion and kind precede. */
    public static int metadataOffset(byte[] json) {
        int offset = findMetadata(json);
        if (offset < 0) {
            throw new IllegalStateException("a stored object has no metadata");
        }
        return offset;
    }

    /** Returns a value in the stored form, even if another program has written it; null if it is not an object with metadata. */
    static byte @Nullable [] normalize(byte[] value) {
        if (findMetadata(value) >= 0) {
            return value;
        }
        try {
            return Json.parse(value) instanceof ObjectNode object
                            && object.path("metadata").isObject()
                    ? Json.bytes(inStorageOrder(object))
                    : null;
        } catch (RuntimeException notJson) {
            return null;
        }
    }

    private static int findMetadata(byte[] json) {
        int last = json.length - METADATA_PREFIX.length;
        for (int i = 1; i <= last; i++) {
            if (json[i] == '"'
                    && Arrays.equals(json, i, i + METADATA_PREFIX.length, METADATA_PREFIX, 0, METADATA_PREFIX.length)) {
                return i;
            }
        }
        return -1;
    }
}

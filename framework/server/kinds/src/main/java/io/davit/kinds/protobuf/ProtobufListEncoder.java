package io.davit.kinds.protobuf;

import io.davit.kinds.type.StructType;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a list in chunks, which threads may produce concurrently. The envelope starts with the total length, so the
 * items of a long list are encoded twice: once to measure them, and once when their chunk is requested. The encoded
 * items are never all in memory.
 */
public final class ProtobufListEncoder {

    /** The field number of {@code items} in every list, which follows {@code metadata}. */
    private static final int ITEMS_FIELD_NUMBER = 2;

    /** The approximate size of a chunk, in bytes of JSON. */
    private static final int CHUNK_BYTES = 256 * 1024;

    /** The number of leading chunks that are cached, and therefore encoded only once. */
    private static final int MAX_CACHED_CHUNKS = 64;

    private final ObjectNode list;
    private final List<byte[]> items;
    private final StructType itemType;

    /** The index of each chunk's first item, followed by the total number of items. */
    private final List<Integer> chunkStarts = new ArrayList<>();

    private final List<byte[]> cachedChunks;

    /**
     * @param list the list without its items
     * @param items the JSON of the items, of which only the fields of {@code kind} are encoded
     * @param itemLength returns the length of an item's JSON, given its index
     */
    public ProtobufListEncoder(
            ObjectNode list, GroupVersionKind kind, List<byte[]> items, IntUnaryOperator itemLength) {
        this.list = list;
        this.items = items;
        this.itemType = Protobuf.structTypeOf(kind);
        long filled = CHUNK_BYTES;
        for (int item = 0; item < items.size(); item++) {
            if (filled >= CHUNK_BYTES) {
                chunkStarts.add(item);
                filled = 0;
            }
            filled += itemLength.applyAsInt(item);
        }
        chunkStarts.add(items.size());
        this.cachedChunks = IntStream.range(0, Math.min(MAX_CACHED_CHUNKS, chunkCount()))
                .mapToObj(this::encodeChunk)
                .toList();
    }

    /** Returns whether all chunks are already encoded. */
    public boolean isFullyEncoded() {
        return cachedChunks.size() == chunkCount();
    }

    public int chunkCount() {
        return chunkStarts.size() - 1;
    }

    /** Returns one encoded chunk of items. */
    public byte[] chunk(int number) {
        return number < cachedChunks.size() ? cachedChunks.get(number) : encodeChunk(number);
    }

    /** Returns the bytes that precede the chunks, given the chunks' total size. */
    public byte[] encodeHead(long itemBytes) {
        String apiVersion = list.path("apiVersion").asString("");
        String kind = list.path("kind").asString("");
        JsonIndex index = new JsonIndex();
        WireWriter out = new WireWriter();
        index.index(Json.bytes(list));
        new MessageWriter(index, out)
                .write(Protobuf.structTypeOf(GroupVersion.parse(apiVersion).kind(kind)));
        Envelope.writeHeader(out, apiVersion, kind, itemBytes);
        return out.toBytes();
    }

    /** Returns the bytes that follow the chunks. */
    public byte[] encodeTail() {
        WireWriter out = new WireWriter();
        Envelope.writeTrailer(out);
        return out.toBytes();
    }

    private byte[] encodeChunk(int chunkIndex) {
        JsonIndex index = new JsonIndex();
        WireWriter out = new WireWriter();
        MessageWriter writer = new MessageWriter(index, out);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int item = chunkStarts.get(chunkIndex); item < chunkStarts.get(chunkIndex + 1); item++) {
            out.clear();
            index.index(items.get(item));
            writer.write(itemType);
            out.writeLengthAndTag(ITEMS_FIELD_NUMBER, 0);
            out.copyTo(all);
        }
        return all.toByteArray();
    }
}

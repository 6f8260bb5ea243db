package io.davit.kinds.protobuf;

import io.davit.kinds.type.StructType;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a list in chunks, which threads may produce concurrently. The envelope starts with the total length, so a caller that
 * cannot hold all chunks encodes them twice: once to measure them, and once to send them.
 */
public final class ProtobufListEncoder {

    /** The field number of {@code items} in every list, which follows {@code metadata}. */
    private static final int ITEMS_FIELD_NUMBER = 2;

    private final ObjectNode list;
    private final StructType itemType;

    /**
     * @param list the list without its items
     * @param kind the kind whose fields are encoded for each item
     */
    public ProtobufListEncoder(ObjectNode list, GroupVersionKind kind) {
        this.list = list;
        this.itemType = Protobuf.structTypeOf(kind);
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

    /** Encodes items, given their JSON. */
    public byte[] encodeChunk(List<byte[]> items) {
        JsonIndex index = new JsonIndex();
        WireWriter out = new WireWriter();
        MessageWriter writer = new MessageWriter(index, out);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] item : items) {
            out.clear();
            index.index(item);
            writer.write(itemType);
            out.writeLengthAndTag(ITEMS_FIELD_NUMBER, 0);
            out.copyTo(all);
        }
        return all.toByteArray();
    }
}

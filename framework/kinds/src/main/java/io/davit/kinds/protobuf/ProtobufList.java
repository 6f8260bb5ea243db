package io.davit.kinds.protobuf;

import io.davit.kinds.type.StructType;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list in its envelope, in parts that belong together in their order. The envelope begins with the length of all items, so those of a long list are
 * encoded twice: to be measured, and when their part is asked for. They are never all in memory.
 */
public final class ProtobufList implements Iterator<byte[]> {

    /** The number of the field {@code items} in every list, behind {@code metadata}. */
    private static final int ITEMS = 2;

    private static final int PART = 256 * 1024;

    /** Items of about so many bytes are encoded only once. */
    private static final long KEPT = 16L << 20;

    private final List<byte[]> items;
    private final StructType itemType;
    private final JsonIndex index = new JsonIndex();
    private final WireWriter out = new WireWriter();
    private final MessageWriter writer = new MessageWriter(index, out);
    private final ByteArrayOutputStream part = new ByteArrayOutputStream();
    private final Deque<byte[]> ready = new ArrayDeque<>();
    private final byte[] tail;
    private final long length;

    /** The first item that is in no part yet. */
    private int next;

    private boolean ended;

    /**
     * @param list without its items
     * @param items their JSON, of which the fields of {@code kind} are taken
     */
    public ProtobufList(ObjectNode list, GroupVersionKind kind, List<byte[]> items) {
        this.items = items;
        this.itemType = Protobuf.type(kind);
        long itemBytes = 0;
        while (next < items.size() && itemBytes < KEPT) {
            ready.add(nextItems());
            itemBytes += ready.getLast().length;
        }
        for (int i = next; i < items.size(); i++) {
            encode(i);
            itemBytes += out.size();
        }
        ready.addFirst(head(list, itemBytes));
        out.clear();
        Envelope.open(out);
        tail = out.toBytes();
        length = ready.getFirst().length + itemBytes + tail.length;
    }

    /** The bytes of all parts together. */
    public long length() {
        return length;
    }

    /** Whether no item has to be encoded again. */
    public boolean isEncoded() {
        return next == items.size();
    }

    @Override
    public boolean hasNext() {
        return !ended;
    }

    @Override
    public byte[] next() {
        if (!ready.isEmpty()) {
            return ready.remove();
        }
        ended = isEncoded();
        return ended ? tail : nextItems();
    }

    private byte[] head(ObjectNode list, long itemBytes) {
        String apiVersion = list.path("apiVersion").asString("");
        String kind = list.path("kind").asString("");
        out.clear();
        index.read(Json.bytes(list));
        writer.write(Protobuf.type(GroupVersion.parse(apiVersion).kind(kind)));
        Envelope.begin(out, apiVersion, kind, itemBytes);
        return out.toBytes();
    }

    private byte[] nextItems() {
        part.reset();
        while (next < items.size() && part.size() < PART) {
            encode(next++);
            out.copyTo(part);
        }
        return part.toByteArray();
    }

    private void encode(int item) {
        out.clear();
        index.read(items.get(item));
        writer.write(itemType);
        out.enclose(ITEMS, 0);
    }
}

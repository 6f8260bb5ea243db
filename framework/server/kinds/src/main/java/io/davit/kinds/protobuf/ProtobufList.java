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
 * A list in its envelope, in parts that any threads may make at the same time. The envelope begins with the length of all items, so those of a long list are
 * encoded twice: to be measured, and when their part is asked for. They are never all in memory.
 */
public final class ProtobufList {

    /** The number of the field {@code items} in every list, behind {@code metadata}. */
    private static final int ITEMS = 2;

    /** About how many bytes of JSON go into a part. */
    private static final int PART = 256 * 1024;

    /** The items of so many parts are encoded only once. */
    private static final int KEPT = 64;

    private final ObjectNode list;
    private final List<byte[]> items;
    private final StructType itemType;

    /** The first item of each part, and then the number of all. */
    private final List<Integer> starts = new ArrayList<>();

    private final List<byte[]> kept;

    /**
     * @param list without its items
     * @param items their JSON, of which the fields of {@code kind} are taken
     * @param itemLength the length of an item's JSON by its index
     */
    public ProtobufList(ObjectNode list, GroupVersionKind kind, List<byte[]> items, IntUnaryOperator itemLength) {
        this.list = list;
        this.items = items;
        this.itemType = Protobuf.type(kind);
        long filled = PART;
        for (int item = 0; item < items.size(); item++) {
            if (filled >= PART) {
                starts.add(item);
                filled = 0;
            }
            filled += itemLength.applyAsInt(item);
        }
        starts.add(items.size());
        this.kept = IntStream.range(0, Math.min(KEPT, parts()))
                .mapToObj(this::encode)
                .toList();
    }

    /** Whether all parts are ready. */
    public boolean isEncoded() {
        return kept.size() == parts();
    }

    public int parts() {
        return starts.size() - 1;
    }

    /** Some of the items. */
    public byte[] part(int number) {
        return number < kept.size() ? kept.get(number) : encode(number);
    }

    /** What stands before the parts, which have so many bytes together. */
    public byte[] head(long itemBytes) {
        String apiVersion = list.path("apiVersion").asString("");
        String kind = list.path("kind").asString("");
        JsonIndex index = new JsonIndex();
        WireWriter out = new WireWriter();
        index.read(Json.bytes(list));
        new MessageWriter(index, out)
                .write(Protobuf.type(GroupVersion.parse(apiVersion).kind(kind)));
        Envelope.begin(out, apiVersion, kind, itemBytes);
        return out.toBytes();
    }

    /** What stands behind the parts. */
    public byte[] tail() {
        WireWriter out = new WireWriter();
        Envelope.open(out);
        return out.toBytes();
    }

    private byte[] encode(int part) {
        JsonIndex index = new JsonIndex();
        WireWriter out = new WireWriter();
        MessageWriter writer = new MessageWriter(index, out);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int item = starts.get(part); item < starts.get(part + 1); item++) {
            out.clear();
            index.read(items.get(item));
            writer.write(itemType);
            out.enclose(ITEMS, 0);
            out.copyTo(all);
        }
        return all.toByteArray();
    }
}

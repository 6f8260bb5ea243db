package io.davit.apiserver.endpoint;

import io.davit.apiserver.transform.ListChunks;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.json.Json;
import io.davit.registry.watchcache.ServedObjects;
import io.davit.registry.watchcache.StoredJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.ToIntFunction;
import reactor.core.publisher.Flux;

/** Assembles a JSON list from the serialized items. Items of built-in kinds omit apiVersion and kind. */
final class ListBody {

    private static final byte[] LIST_SUFFIX = {']', '}', '\n'};
    private static final int CHUNK_SIZE_BYTES = 256 * 1024;

    private final byte[] listPrefix;
    private final ServedObjects items;
    private final boolean omitItemTypeMeta;
    private final long length;

    private ListBody(boolean omitItemTypeMeta, byte[] listPrefix, ServedObjects items) {
        this.listPrefix = listPrefix;
        this.items = items;
        this.omitItemTypeMeta = omitItemTypeMeta;
        long sum = listPrefix.length + LIST_SUFFIX.length + Math.max(0, items.size() - 1);
        for (int i = 0; i < items.size(); i++) {
            sum += items.length(i) - omittedTypeMetaLength(i);
        }
        this.length = sum;
    }

    static ListBody of(ResourceDefinition definition, ListMeta meta, ServedObjects items) {
        return new ListBody(!definition.isCustomResource(), encodeListPrefix(definition, meta), items);
    }

    /** Returns one chunk of a list whose length is unknown, because its objects are converted as they are sent. */
    static byte[] encodeChunk(ResourceDefinition definition, ListMeta meta, ListChunks list, int chunk) {
        byte[] prefix = chunk == 0 ? encodeListPrefix(definition, meta) : new byte[] {','};
        byte[] suffix = chunk == list.count() - 1 ? LIST_SUFFIX : new byte[0];
        List<byte[]> items = List.copyOf(list.render(chunk));
        ToIntFunction<byte[]> start = item -> definition.isCustomResource() ? 1 : StoredJson.metadataOffset(item);
        int size = prefix.length + Math.max(0, items.size() - 1) + suffix.length;
        for (byte[] item : items) {
            size += 1 + item.length - start.applyAsInt(item);
        }
        ByteBuffer out = ByteBuffer.allocate(size).put(prefix);
        for (byte[] item : items) {
            if (out.position() > prefix.length) {
                out.put((byte) ',');
            }
            int from = start.applyAsInt(item);
            out.put((byte) '{').put(item, from, item.length - from);
        }
        return out.put(suffix).array();
    }

    long length() {
        return length;
    }

    /** Returns the body in chunks of similar size. */
    Flux<byte[]> chunks() {
        return Flux.generate(() -> 0, (from, sink) -> {
            int to = from;
            int size = from == 0 ? listPrefix.length : 0;
            while (to < items.size() && size < CHUNK_SIZE_BYTES) {
                size += (to > 0 ? 1 : 0) + items.length(to) - omittedTypeMetaLength(to);
                to++;
            }
            boolean last = to == items.size();
            ByteBuffer chunk = ByteBuffer.allocate(size + (last ? LIST_SUFFIX.length : 0));
            if (from == 0) {
                chunk.put(listPrefix);
            }
            for (int i = from; i < to; i++) {
                if (i > 0) {
                    chunk.put((byte) ',');
                }
                appendItem(chunk, i);
            }
            if (last) {
                chunk.put(LIST_SUFFIX);
            }
            sink.next(chunk.array());
            if (last) {
                sink.complete();
            }
            return to;
        });
    }

    private void appendItem(ByteBuffer chunk, int index) {
        byte[] item = items.get(index);
        int skip = omittedTypeMetaLength(index);
        if (skip == 0) {
            chunk.put(item);
        } else {
            chunk.put((byte) '{').put(item, skip + 1, item.length - skip - 1);
        }
    }

    /** Returns how many leading bytes (apiVersion and kind) of an item are omitted. */
    private int omittedTypeMetaLength(int index) {
        return omitItemTypeMeta ? items.metadataOffset(index) - 1 : 0;
    }

    private static byte[] encodeListPrefix(ResourceDefinition definition, ListMeta meta) {
        StringBuilder head = new StringBuilder(256)
                .append("{\"kind\":")
                .append(Json.quote(definition.listKind()))
                .append(",\"apiVersion\":")
                .append(Json.quote(definition.groupVersion().toString()))
                .append(",\"metadata\":{\"resourceVersion\":\"")
                .append(meta.revision())
                .append('"');
        if (!meta.continueToken().isEmpty() || definition.isCustomResource()) {
            head.append(",\"continue\":").append(Json.quote(meta.continueToken()));
        }
        if (meta.remainingItemCount() != null) {
            head.append(",\"remainingItemCount\":").append(meta.remainingItemCount());
        }
        return head.append("},\"items\":[").toString().getBytes(StandardCharsets.UTF_8);
    }
}

package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes only the status of a built-in object if {@linkplain StatusSplit the rest} has the same bytes as in the last
 * watch event. The two versions then share that rest and its digest. A match is never wrong, and a miss costs only time.
 */
final class StatusEventDecoder<T extends HasMetadata> implements WriteResponseDecoder.Decoder<T> {

    private record Known(String rest, HasMetadata object) implements RecentObjects.Item {}

    private final Class<T> type;
    private final ObjectMapper mapper;
    private final RecentObjects recent;
    private final WriteResponseDecoder.Decoder<T> whole;

    /** @param whole returns objects for a cache, which nobody modifies */
    StatusEventDecoder(
            Class<T> type, ObjectMapper mapper, RecentObjects recent, WriteResponseDecoder.Decoder<T> whole) {
        this.type = type;
        this.mapper = mapper;
        this.recent = recent;
        this.whole = whole;
    }

    @Override
    public T decode(byte[] source, int offset, int length) throws IOException {
        ModelClass model = ModelClass.find(type).orElse(null);
        ModelClass.Property status = model == null ? null : model.findProperty("Status");
        StatusSplit.Parts parts = status == null || length > RecentObjects.MAX_ITEM_BYTES
                ? null
                : StatusSplit.split(source, offset, length);
        if (model == null || status == null || parts == null) {
            return whole.decode(source, offset, length);
        }
        T object = null;
        if (recent.get(this, parts.uid()) instanceof Known known
                && known.rest().equals(parts.rest())
                && known.object().getMetadata() instanceof ObservedMeta metadata
                && tryDecode(source, offset + parts.statusOffset(), parts.statusLength(), status.type())
                        instanceof Object value) {
            object = type.cast(model.copy(known.object(), each -> each));
            object.setMetadata(metadata.shallowCopy());
            object.getMetadata().setResourceVersion(parts.resourceVersion());
            status.set(object, value);
        }
        object = object != null ? object : whole.decode(source, offset, length);
        if (Unreadable.findMarker(object).isEmpty()) {
            recent.put(this, parts.uid(), new Known(parts.rest(), object), length);
        }
        return object;
    }

    private @Nullable Object tryDecode(byte[] source, int offset, int length, Class<?> statusType) {
        try {
            return mapper.readValue(source, offset, length, statusType);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return null; // the whole object becomes a placeholder
        }
    }
}

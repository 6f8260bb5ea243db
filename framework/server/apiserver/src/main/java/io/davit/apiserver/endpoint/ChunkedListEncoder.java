package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a list as JSON or YAML in chunks, which may be produced concurrently. Concatenated, they equal the encoding
 * of the whole list, which may not fit in memory.
 */
final class ChunkedListEncoder {

    private final ObjectNode emptyList;
    private final NegotiatedFormat format;

    /** The lengths of the text before the elements, and of the text from a final {@code true} element to the end. */
    private final int prefixLength;

    private final int suffixLength;

    /**
     * @param emptyList the list without elements; its last field must be their array
     */
    ChunkedListEncoder(ObjectNode emptyList, NegotiatedFormat format) {
        this.emptyList = emptyList;
        this.format = format;
        // Two lists that differ only in their single element reveal where the elements begin.
        byte[] marked = serialize(emptyList.arrayNode().add(true));
        this.prefixLength =
                Arrays.mismatch(marked, serialize(emptyList.arrayNode().add(false)));
        this.suffixLength = marked.length - prefixLength;
    }

    byte[] encodeChunk(List<ObjectNode> chunk, boolean first, boolean last) {
        ArrayNode elements = emptyList.arrayNode().addAll(chunk);
        if (!last) {
            elements.add(true); // makes the chunk end with a separator; this element is cut off with the tail
        }
        byte[] part = serialize(elements);
        return Arrays.copyOfRange(part, first ? 0 : prefixLength, part.length - (last ? 0 : suffixLength));
    }

    private byte[] serialize(ArrayNode elements) {
        ObjectNode list = emptyList.deepCopy();
        ((ArrayNode) list.valueStream().toList().getLast()).addAll(elements);
        return ResponseSerializer.serialize(list, format);
    }
}

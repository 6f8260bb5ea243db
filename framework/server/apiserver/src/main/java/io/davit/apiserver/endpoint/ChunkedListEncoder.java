package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import java.util.Arrays;
import java.util.function.IntFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a list as JSON or YAML in chunks, which may be produced concurrently. Concatenated, they equal the encoding
 * of the whole list, which may not fit in memory.
 */
final class ChunkedListEncoder {

    private static final int BATCH_SIZE = 200;

    private final ObjectNode frame;
    private final int size;
    private final IntFunction<ObjectNode> element;
    private final NegotiatedFormat format;

    /** The lengths of the text before the elements, and of the text from a final {@code true} element to the end. */
    private final int head;

    private final int tail;

    /**
     * @param frame the list without elements; its last field must be their array
     */
    ChunkedListEncoder(ObjectNode frame, int size, IntFunction<ObjectNode> element, NegotiatedFormat format) {
        this.frame = frame;
        this.size = size;
        this.element = element;
        this.format = format;
        // Two lists that differ only in their single element reveal where the elements begin.
        byte[] marked = bytes(frame.arrayNode().add(true));
        this.head = Arrays.mismatch(marked, bytes(frame.arrayNode().add(false)));
        this.tail = marked.length - head;
    }

    int parts() {
        return Math.max(1, Math.ceilDiv(size, BATCH_SIZE));
    }

    byte[] part(int number) {
        int end = Math.min(size, (number + 1) * BATCH_SIZE);
        ArrayNode elements = frame.arrayNode();
        for (int index = number * BATCH_SIZE; index < end; index++) {
            elements.add(element.apply(index));
        }
        if (end < size) {
            elements.add(true); // makes the chunk end with a separator; this element is cut off with the tail
        }
        byte[] part = bytes(elements);
        return Arrays.copyOfRange(part, number == 0 ? 0 : head, part.length - (end < size ? tail : 0));
    }

    private byte[] bytes(ArrayNode elements) {
        ObjectNode list = frame.deepCopy();
        ((ArrayNode) list.valueStream().toList().getLast()).addAll(elements);
        return ResponseSerializer.bytes(list, format);
    }
}

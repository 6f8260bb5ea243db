package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.Negotiated;
import io.davit.apiserver.negotiation.Writing;
import java.util.Arrays;
import java.util.function.IntFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list as JSON or YAML in parts, which any threads may make at the same time. Together they are the bytes of the whole tree, which may not fit
 * into memory.
 */
final class TextList {

    private static final int AT_ONCE = 200;

    private final ObjectNode frame;
    private final int size;
    private final IntFunction<ObjectNode> element;
    private final Negotiated form;

    /** How many bytes stand before the elements, and from a last element {@code true} on. */
    private final int head;

    private final int tail;

    /** @param frame the list without elements; its last field is the array for them */
    TextList(ObjectNode frame, int size, IntFunction<ObjectNode> element, Negotiated form) {
        this.frame = frame;
        this.size = size;
        this.element = element;
        this.form = form;
        // Two lists that differ in their only element show where elements begin.
        byte[] marked = bytes(frame.arrayNode().add(true));
        this.head = Arrays.mismatch(marked, bytes(frame.arrayNode().add(false)));
        this.tail = marked.length - head;
    }

    int parts() {
        return Math.max(1, Math.ceilDiv(size, AT_ONCE));
    }

    byte[] part(int number) {
        int end = Math.min(size, (number + 1) * AT_ONCE);
        ArrayNode elements = frame.arrayNode();
        for (int index = number * AT_ONCE; index < end; index++) {
            elements.add(element.apply(index));
        }
        if (end < size) {
            elements.add(true); // so that the part ends with a separator; it is cut off with the tail
        }
        byte[] part = bytes(elements);
        return Arrays.copyOfRange(part, number == 0 ? 0 : head, part.length - (end < size ? tail : 0));
    }

    private byte[] bytes(ArrayNode elements) {
        ObjectNode list = frame.deepCopy();
        ((ArrayNode) list.valueStream().toList().getLast()).addAll(elements);
        return Writing.bytes(list, form);
    }
}

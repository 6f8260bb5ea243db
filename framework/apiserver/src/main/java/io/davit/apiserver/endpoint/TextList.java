package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.Negotiated;
import io.davit.apiserver.negotiation.Writing;
import java.util.Arrays;
import java.util.Iterator;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a list as JSON or YAML a few elements at a time. The bytes are those of the whole tree, which may not fit into memory. */
final class TextList {

    private static final int AT_ONCE = 100;

    private TextList() {}

    /** @param frame the list without elements; its last field is the array for them. It is changed. */
    static void write(ObjectNode frame, Iterator<ObjectNode> elements, Negotiated form, Pieces body) {
        ArrayNode array = (ArrayNode) frame.valueStream().toList().getLast();
        // Two lists that differ in their only element show where elements begin.
        array.add(false);
        byte[] other = Writing.bytes(frame, form);
        array.removeAll().add(true);
        byte[] marked = Writing.bytes(frame, form);
        int head = Arrays.mismatch(marked, other);
        int tail = marked.length - head;
        int from = 0;
        do {
            array.removeAll();
            while (elements.hasNext() && array.size() < AT_ONCE) {
                array.add(elements.next());
            }
            if (elements.hasNext()) {
                array.add(true); // so that the part ends with a separator; it is cut off with the tail
            }
            byte[] part = Writing.bytes(frame, form);
            body.add(part, from, part.length - from - (elements.hasNext() ? tail : 0));
            from = head;
        } while (elements.hasNext());
    }
}

package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.Negotiated;
import io.davit.apiserver.negotiation.Writing;
import java.util.Arrays;
import java.util.Iterator;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The parts of a list as JSON or YAML, made when they are asked for. Together they are the bytes of the whole tree, which may not fit into memory. */
final class TextList implements Iterator<byte[]> {

    private static final int AT_ONCE = 200;

    private final ObjectNode frame;
    private final ArrayNode array;
    private final Iterator<ObjectNode> elements;
    private final Negotiated form;

    /** How many bytes stand before the elements, and from a last element {@code true} on. */
    private final int head;

    private final int tail;
    private boolean begun;

    /** @param frame the list without elements; its last field is the array for them. It is changed. */
    TextList(ObjectNode frame, Iterator<ObjectNode> elements, Negotiated form) {
        this.frame = frame;
        this.array = (ArrayNode) frame.valueStream().toList().getLast();
        this.elements = elements;
        this.form = form;
        // Two lists that differ in their only element show where elements begin.
        array.add(false);
        byte[] other = Writing.bytes(frame, form);
        array.removeAll().add(true);
        byte[] marked = Writing.bytes(frame, form);
        this.head = Arrays.mismatch(marked, other);
        this.tail = marked.length - head;
    }

    @Override
    public boolean hasNext() {
        return !begun || elements.hasNext();
    }

    @Override
    public byte[] next() {
        array.removeAll();
        while (elements.hasNext() && array.size() < AT_ONCE) {
            array.add(elements.next());
        }
        if (elements.hasNext()) {
            array.add(true); // so that the part ends with a separator; it is cut off with the tail
        }
        byte[] part = Writing.bytes(frame, form);
        int from = begun ? head : 0;
        begun = true;
        return Arrays.copyOfRange(part, from, part.length - (elements.hasNext() ? tail : 0));
    }
}

package io.davit.cel.value;

import java.util.ArrayList;

/** The mutable accumulator of a comprehension, which is not visible elsewhere until it is complete. */
public final class GrowingList extends PlainList {

    public GrowingList() {
        super(new ArrayList<>());
    }

    @Override
    public ListValue plus(ListValue other) {
        for (int i = 0, size = other.size(); i < size; i++) {
            elements.add(other.get(i));
        }
        return this;
    }

    /** Returns the completed list. */
    public ListValue done() {
        return new PlainList(elements);
    }
}

package io.davit.cel.value;

import java.util.Iterator;
import java.util.NoSuchElementException;

/** A list whose elements are computed lazily and may be {@link Failure}s. */
public abstract class ListValue implements Iterable<Object> {

    public abstract int size();

    /** Returns whether the list is schema-typed, in which case comparing it with another type is an error. */
    public boolean typed() {
        return false;
    }

    /** Returns the element at an index, which must be within bounds. */
    public abstract Object get(int index);

    /** Returns the concatenation, modifying this list in place only if it is not shared. */
    public ListValue plus(ListValue other) {
        return new JoinedList(this, other);
    }

    /** Compares the elements with another list's, and returns a boolean or an error value. */
    public Object equalTo(ListValue other) {
        int size = size();
        if (size != other.size()) {
            return false;
        }
        for (int i = 0; i < size; i++) {
            Object equal = Equality.equal(get(i), other.get(i));
            if (equal != Boolean.TRUE) {
                return equal;
            }
        }
        return true;
    }

    @Override
    public Iterator<Object> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < size();
            }

            @Override
            public Object next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return get(next++);
            }
        };
    }
}

package io.davit.cel.value;

import org.jspecify.annotations.Nullable;

/** A map or object whose values are computed lazily and may be {@link Failure}s. */
public abstract class MapValue {

    public abstract int size();

    /** Returns whether the value is schema-typed, in which case comparing it with another type is an error. */
    public boolean typed() {
        return false;
    }

    /** Returns the value of a key, an error value, or null if the key is absent. */
    public abstract @Nullable Object find(Object key);

    /** Implements {@code in}, for maps whose {@code find} also returns values for absent keys. */
    public boolean has(Object key) {
        return true;
    }

    public abstract Iterable<Object> keys();

    /** Compares the entries with another map's, and returns a boolean or an error value. */
    public Object equalTo(MapValue other) {
        if (size() != other.size()) {
            return false;
        }
        for (Object key : keys()) {
            Object ownValue = find(key);
            Object otherValue = other.find(key);
            if (otherValue == null || ownValue == null) {
                return false;
            }
            Object equal = Equality.equal(ownValue, otherValue);
            if (equal != Boolean.TRUE) {
                return equal;
            }
        }
        return true;
    }
}

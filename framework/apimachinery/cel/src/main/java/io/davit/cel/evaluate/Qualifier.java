package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Numeric;
import io.davit.cel.value.TypeName;
import io.davit.cel.value.Unsigned;
import org.jspecify.annotations.Nullable;

/** Selects a part of a value with {@code .name}, {@code [index]}, or their optional forms, at a cost of 1. */
abstract class Qualifier {

    private final boolean optional;

    Qualifier(boolean optional) {
        this.optional = optional;
    }

    boolean optional() {
        return optional;
    }

    /** Returns the selected value, null if it is absent, or a failure. */
    abstract @Nullable Object find(Evaluation evaluation, Object value);

    /** Returns the error for an absent value. */
    abstract Failure notFoundError(Evaluation evaluation, Object value);

    /** A constant field name. */
    static final class FieldName extends Qualifier {

        private final String name;

        FieldName(String name, boolean optional) {
            super(optional);
            this.name = name;
        }

        @Override
        @Nullable
        Object find(Evaluation evaluation, Object value) {
            return value instanceof MapValue map ? map.find(name) : lookup(value, name);
        }

        @Override
        Failure notFoundError(Evaluation evaluation, Object value) {
            return absentKeyError(value, name);
        }
    }

    /** A constant key or index. */
    static final class ConstantKey extends Qualifier {

        private final Object key;

        ConstantKey(Object key, boolean optional) {
            super(optional);
            this.key = key;
        }

        @Override
        @Nullable
        Object find(Evaluation evaluation, Object value) {
            return lookup(value, key);
        }

        @Override
        Failure notFoundError(Evaluation evaluation, Object value) {
            return absentKeyError(value, key);
        }
    }

    /** A key or an index that is computed. */
    static final class ComputedKey extends Qualifier {

        private final Step step;

        ComputedKey(Step step, boolean optional) {
            super(optional);
            this.step = step;
        }

        @Override
        @Nullable
        Object find(Evaluation evaluation, Object value) {
            Object key = step instanceof Attribute attribute ? attribute.resolve(evaluation) : step.eval(evaluation);
            if (key instanceof Failure) {
                return key;
            }
            Object found = lookup(value, key);
            // build the error now, while the key is available; an optional access needs none
            return found == null && !optional() ? absentKeyError(value, key) : found;
        }

        @Override
        Failure notFoundError(Evaluation evaluation, Object value) {
            return new Failure("no such key");
        }
    }

    private static @Nullable Object lookup(Object value, Object key) {
        if (value instanceof MapValue map) {
            return map.find(key);
        }
        if (value instanceof ListValue list) {
            return elementAt(list, key);
        }
        return null;
    }

    private static @Nullable Object elementAt(ListValue list, Object key) {
        Long index = Numeric.exactInt(key);
        if (index == null) {
            return key instanceof Double || key instanceof Unsigned
                    ? new Failure("unsupported index value " + key + " in list")
                    : new Failure("unsupported index type '" + TypeName.of(key).name() + "' in list");
        }
        return index >= 0 && index < list.size() ? list.get((int) (long) index) : null;
    }

    private static Failure absentKeyError(Object value, Object key) {
        return value instanceof ListValue ? Failure.outOfBounds(key) : Failure.noSuchKey(key);
    }
}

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

    /** Returns the key or index, or a failure. */
    abstract Object key(Evaluation evaluation);

    /** A field name, or a constant key or index. */
    static final class ConstantKey extends Qualifier {

        private final Object key;

        ConstantKey(Object key, boolean optional) {
            super(optional);
            this.key = key;
        }

        @Override
        Object key(Evaluation evaluation) {
            return key;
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
        Object key(Evaluation evaluation) {
            return step instanceof Attribute attribute ? attribute.resolve(evaluation) : step.eval(evaluation);
        }
    }

    /** Returns the selected value, null if it is absent, or a failure. */
    static @Nullable Object lookup(Object value, Object key) {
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

    static Failure absentKeyError(Object value, Object key) {
        return value instanceof ListValue ? Failure.outOfBounds(key) : Failure.noSuchKey(key);
    }
}

package io.davit.cel.value;

import java.time.OffsetDateTime;
import java.util.Optional;

/** CEL's {@code ==}. Numbers of different types compare by value, and other values of different types are unequal. */
public final class Equality {

    private Equality() {}

    /** Returns a boolean, or an error value if the values are not comparable. */
    public static Object equal(Object a, Object b) {
        if (a instanceof Failure) {
            return a;
        }
        if (b instanceof Failure) {
            return b;
        }
        if (a instanceof String left) {
            return left.equals(b);
        }
        if (a instanceof Long left && b instanceof Long right) {
            return left.longValue() == right.longValue();
        }
        if (Numeric.isNumber(a)) {
            if (!Numeric.isNumber(b)) {
                return false;
            }
            Integer order = Numeric.compare(a, b);
            return order != null && order == 0;
        }
        if (a instanceof Null || b instanceof Null) {
            return a == b;
        }
        if (a instanceof MapValue left) {
            return b instanceof MapValue right ? left.equalTo(right) : resultForTypeMismatch(left.typed());
        }
        if (a instanceof ListValue left) {
            return b instanceof ListValue right ? left.equalTo(right) : resultForTypeMismatch(left.typed());
        }
        if (a instanceof Optional<?> left) {
            if (!(b instanceof Optional<?> right)) {
                return false;
            }
            return left.isPresent() && right.isPresent()
                    ? equal(left.get(), right.get())
                    : left.isPresent() == right.isPresent();
        }
        if (a instanceof OffsetDateTime left) {
            return b instanceof OffsetDateTime right && left.isEqual(right);
        }
        if (a instanceof Opaque && !a.getClass().equals(b.getClass())) {
            return Failure.NO_SUCH_OVERLOAD;
        }
        return a.equals(b);
    }

    /** Comparing a schema-typed value with another type is an error. */
    private static Object resultForTypeMismatch(boolean typed) {
        return typed ? Failure.NO_SUCH_OVERLOAD : false;
    }
}

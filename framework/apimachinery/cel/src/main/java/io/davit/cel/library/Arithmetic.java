package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.Times;
import io.davit.cel.value.Unsigned;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;

/** The arithmetic operators on numbers, strings, lists, times and durations. An overflow is a {@link Failure}. */
final class Arithmetic {

    static final Failure INT_OVERFLOW = new Failure("integer overflow");
    static final Failure UINT_OVERFLOW = new Failure("unsigned integer overflow");
    private static final Failure DIVISION_BY_ZERO = new Failure("division by zero");
    private static final Failure MODULUS_BY_ZERO = new Failure("modulus by zero");
    static final Failure TIMESTAMP_OVERFLOW = new Failure("timestamp overflow");
    private static final Failure DURATION_OVERFLOW = new Failure("duration overflow");

    private Arithmetic() {}

    static Object add(Object a, Object b) {
        switch (a) {
            case Long left
            when b instanceof Long right -> {
                long sum = left + right;
                return ((left ^ sum) & (right ^ sum)) < 0 ? INT_OVERFLOW : (Object) sum;
            }
            case Unsigned left
            when b instanceof Unsigned right -> {
                long sum = left.bits() + right.bits();
                return Long.compareUnsigned(sum, left.bits()) < 0 ? UINT_OVERFLOW : new Unsigned(sum);
            }
            case Double left
            when b instanceof Double right -> {
                return left + right;
            }
            case String left
            when b instanceof String right -> {
                return left + right;
            }
            case Bytes left
            when b instanceof Bytes right -> {
                byte[] joined = new byte[left.size() + right.size()];
                System.arraycopy(left.content(), 0, joined, 0, left.size());
                System.arraycopy(right.content(), 0, joined, left.size(), right.size());
                return new Bytes(joined);
            }
            case ListValue left
            when b instanceof ListValue right -> {
                return left.plus(right);
            }
            case OffsetDateTime left
            when b instanceof Duration right -> {
                return addToTimestamp(left, right);
            }
            case Duration left
            when b instanceof OffsetDateTime right -> {
                return addToTimestamp(right, left);
            }
            case Duration left
            when b instanceof Duration right -> {
                return checkRange(left.plus(right));
            }
            default -> {
                return Failure.NO_SUCH_OVERLOAD;
            }
        }
    }

    static Object subtract(Object a, Object b) {
        switch (a) {
            case Long left
            when b instanceof Long right -> {
                long difference = left - right;
                return ((left ^ right) & (left ^ difference)) < 0 ? INT_OVERFLOW : (Object) difference;
            }
            case Unsigned left
            when b instanceof Unsigned right -> {
                return left.compareTo(right) < 0 ? UINT_OVERFLOW : new Unsigned(left.bits() - right.bits());
            }
            case Double left
            when b instanceof Double right -> {
                return left - right;
            }
            case OffsetDateTime left
            when b instanceof Duration right -> {
                return addToTimestamp(left, right.negated());
            }
            case OffsetDateTime left
            when b instanceof OffsetDateTime right -> {
                return checkRange(Duration.between(right, left));
            }
            case Duration left
            when b instanceof Duration right -> {
                return checkRange(left.minus(right));
            }
            default -> {
                return Failure.NO_SUCH_OVERLOAD;
            }
        }
    }

    private static Object addToTimestamp(OffsetDateTime time, Duration by) {
        try {
            OffsetDateTime result = time.plus(by);
            return Times.inRange(result) ? result : TIMESTAMP_OVERFLOW;
        } catch (DateTimeException | ArithmeticException e) {
            return TIMESTAMP_OVERFLOW;
        }
    }

    /** Checks that a duration fits into 64 bits of nanoseconds. */
    private static Object checkRange(Duration duration) {
        try {
            long nanos = duration.toNanos();
            return Duration.ofNanos(nanos);
        } catch (ArithmeticException e) {
            return DURATION_OVERFLOW;
        }
    }

    static Object multiply(Object a, Object b) {
        switch (a) {
            case Long left
            when b instanceof Long right -> {
                long low = left * right;
                return Math.multiplyHigh(left, right) == low >> 63 ? (Object) low : INT_OVERFLOW;
            }
            case Unsigned left
            when b instanceof Unsigned right -> {
                return Math.unsignedMultiplyHigh(left.bits(), right.bits()) == 0
                        ? new Unsigned(left.bits() * right.bits())
                        : UINT_OVERFLOW;
            }
            case Double left
            when b instanceof Double right -> {
                return left * right;
            }
            default -> {
                return Failure.NO_SUCH_OVERLOAD;
            }
        }
    }

    static Object divide(Object a, Object b) {
        switch (a) {
            case Long left
            when b instanceof Long right -> {
                return right == 0
                        ? DIVISION_BY_ZERO
                        : left == Long.MIN_VALUE && right == -1 ? INT_OVERFLOW : (Object) (left / right);
            }
            case Unsigned left
            when b instanceof Unsigned right -> {
                return right.bits() == 0
                        ? DIVISION_BY_ZERO
                        : new Unsigned(Long.divideUnsigned(left.bits(), right.bits()));
            }
            case Double left
            when b instanceof Double right -> {
                return left / right;
            }
            default -> {
                return Failure.NO_SUCH_OVERLOAD;
            }
        }
    }

    static Object remainder(Object a, Object b) {
        switch (a) {
            case Long left
            when b instanceof Long right -> {
                return right == 0
                        ? MODULUS_BY_ZERO
                        : left == Long.MIN_VALUE && right == -1 ? INT_OVERFLOW : (Object) (left % right);
            }
            case Unsigned left
            when b instanceof Unsigned right -> {
                return right.bits() == 0
                        ? MODULUS_BY_ZERO
                        : new Unsigned(Long.remainderUnsigned(left.bits(), right.bits()));
            }
            default -> {
                return Failure.NO_SUCH_OVERLOAD;
            }
        }
    }

    static Object negate(Object value) {
        return switch (value) {
            case Long number -> number == Long.MIN_VALUE ? INT_OVERFLOW : (Object) (-number);
            case Double number -> -number;
            case Duration duration -> checkRange(duration.negated());
            case String ignored -> Failure.NO_SUCH_OVERLOAD;
            case Boolean ignored -> Failure.NO_SUCH_OVERLOAD;
            case OffsetDateTime ignored -> Failure.NO_SUCH_OVERLOAD;
            default -> new Failure("no such overload: -_");
        };
    }
}

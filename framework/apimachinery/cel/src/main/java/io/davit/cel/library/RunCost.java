package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Opaque;
import io.davit.cel.value.StructValue;
import io.davit.cel.value.Texts;
import java.util.Optional;

/** Computes the actual cost of a call from the sizes of its arguments and result. */
@FunctionalInterface
public interface RunCost {

    /** Returns the cost of a call, which is never negative. */
    long of(Object[] arguments, Object result);

    RunCost ONE = (arguments, result) -> 1;

    /** The cost per character of traversing a string or bytes. */
    double TRAVERSAL = 0.1;

    double PATTERN_LENGTH = 0.25;

    /**
     * @param overload empty if it is resolved at run time
     */
    static RunCost of(String function, String overload) {
        RunCost cost = RuntimeCosts.forCall(function, overload);
        return cost == null ? ONE : cost;
    }

    /** Returns the result of {@code size()}, or 1 for an unsized value. */
    static long size(Object value) {
        return switch (value) {
            case String text -> Texts.length(text);
            case StructValue ignored -> 1;
            case ListValue list -> list.size();
            case MapValue map -> map.size();
            case Bytes bytes -> bytes.size();
            case Opaque opaque -> opaque.size();
            default -> 1;
        };
    }

    /** Like {@link #size}, but unwraps an optional. */
    static long sizeWithin(Object value) {
        return value instanceof Optional<?> optional && optional.isPresent() ? sizeWithin(optional.get()) : size(value);
    }

    static long traversal(long size) {
        return (long) Math.ceil(size * TRAVERSAL);
    }
}

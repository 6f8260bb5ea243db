package io.davit.operator;

/**
 * A parameter that makes a long-running {@link External} method run in the background. The resource is reconciled again
 * when the method returns.
 *
 * <p>Until then, methods that depend on its result wait, and methods that take it as an {@code Optional} receive the
 * last {@linkplain #report reported} value. The thread is interrupted when the resource is deleted or the operator
 * stops.
 *
 * @param <T> the method's return type
 */
@FunctionalInterface
public interface Progress<T> {

    /** Reports an intermediate result. May be called frequently: reports within one second are coalesced. */
    void report(T partialResult);
}

package io.davit.operator;

/**
 * Taken by an {@link External} method whose work takes longer than a moment: it runs in the background, and the resource is reconciled again
 * when it ends.
 *
 * <p>Until then, methods that take its result wait, and those that take an {@code Optional} of it are given what was {@linkplain #report
 * reported} last. The thread is interrupted when the resource is deleted, or the operator stops.
 *
 * @param <T> what the method returns
 */
@FunctionalInterface
public interface Progress<T> {

    /** Says what the work has come to so far. It may be called often: what follows within a second is told together. */
    void report(T soFar);
}

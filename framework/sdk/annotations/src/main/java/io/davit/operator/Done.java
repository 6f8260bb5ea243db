package io.davit.operator;

/**
 * The result of a {@code void} {@link External}, {@link Task} or {@link Observed} method. A method that takes it, in a
 * parameter named after that method, waits until that method has succeeded.
 */
public enum Done {
    INSTANCE
}
